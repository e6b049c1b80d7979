// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/library.h"

#include "engine/scenario/code/python_code.h"

#include <algorithm>
#include <array>
#include <sstream>

namespace ringside::python {

namespace {

/// The lines of all files, without comments and spaces.
class CompactSource {
public:
    explicit CompactSource(const Program& program) {
        add(program.code);
        for (const PythonCode& module : program.modules)
            add(module);
    }

    bool mentions(std::initializer_list<std::string_view> texts) const {
        return std::ranges::any_of(
            texts, [&](std::string_view text) { return m_code.find(text) != m_code.npos; });
    }
    bool imports(const std::string& module) const {
        const std::string words = ' ' + module;
        return std::ranges::any_of(std::array{' ', '.'},
            [&](char next) { return m_imports.find(words + next) != m_imports.npos; });
    }

private:
    void add(const PythonCode& code) {
        std::istringstream lines(withUnixLineEnds(code.source));
        for (std::string line; std::getline(lines, line);) {
            line = line.substr(0, line.find('#'));
            line.erase(0, line.find_first_not_of(" \t"));
            if (line.starts_with("import ")
                || (line.starts_with("from ") && line.find(" import") != line.npos)) {
                std::ranges::replace_if(
                    line, [](char c) { return c == ',' || c == ';'; }, ' ');
                m_imports += line + ' ';
            }
            std::erase(line, ' ');
            m_code += line + '\n';
        }
    }

    std::string m_code, m_imports;
};

} // namespace

std::string_view libraryName(Library library) {
    constexpr std::array<std::string_view, 3> names{"comm", "torch.distributed", "mpi4py"};
    return names[static_cast<std::size_t>(library)];
}

Library libraryOf(const Program& program) {
    if (definesStep(program.code))
        return Library::Comm;
    const CompactSource source(program);
    const bool takesComm = source.mentions({"defallreduce(comm,grad", "defallreduce(comm:Comm,"});
    if (source.imports("torch")
        && (source.imports("distributed") || source.mentions({"torch.distributed"}))
        && !(takesComm && source.mentions({"comm."})))
        return Library::TorchDistributed;
    const bool callsMpi
        = source.mentions({".Get_rank(", ".Get_size(", ".Send(", ".Isend(", ".Sendrecv("});
    // A function that is given its communicator need not import mpi4py.
    if (!takesComm)
        return source.imports("mpi4py") || callsMpi ? Library::Mpi4py : Library::Comm;
    return source.imports("mpi4py") && (callsMpi || source.mentions({"dest=", "sendrecv("}))
        ? Library::Mpi4py
        : Library::Comm;
}

bool needsPyTorch(const Program& program) {
    return libraryOf(program) != Library::Comm && CompactSource(program).imports("torch");
}

} // namespace ringside::python
