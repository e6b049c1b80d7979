// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/submissions/program_files.h"

#include "engine/base/error.h"
#include "engine/base/file_text.h"
#include "engine/scenario/code/python_code.h"
#include "engine/submissions/names.h"
#include "engine/submissions/notebook.h"
#include "engine/submissions/python_lines.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

namespace ringside::submissions {

namespace {

/// The files that importing `name` from the file `importer` can load.
std::vector<std::string> modulePaths(std::string_view name, std::string_view importer) {
    std::string directory;
    if (name.starts_with('.')) {
        directory = directoryOf(importer);
        for (name.remove_prefix(1); name.starts_with('.'); name.remove_prefix(1))
            directory = std::string(directoryOf(directory.substr(0, directory.size() - 1)));
    }
    std::vector<std::string> paths;
    for (const std::string_view part : splitAt(name, '.')) {
        // A student's stand-in for these, written to test without Ringside, must not replace them.
        if (!isIdentifier(part) || part.find('/') != part.npos
            || (directory.empty() && (part == "ringside" || part == "numpy")))
            break;
        directory += part;
        paths.push_back(directory + ".py");
        directory += '/';
        paths.push_back(directory + "__init__.py");
    }
    return paths;
}

std::vector<PythonCode> readPythonFiles(const std::filesystem::path& path) {
    const bool isNotebook = kindOfName(path.filename().string()) == FileKind::Notebook;
    std::string bytes = fileText(path, isNotebook ? maxNotebookBytes : maxPythonSourceBytes);
    try {
        return pythonFilesIn(
            path.filename(), isNotebook ? withOnlyCode(std::move(bytes)) : std::move(bytes));
    } catch (const FileError& error) {
        throw FileError(path.string() + " cannot be read: " + error.what() + '.');
    }
}

} // namespace

python::Program withImportedModules(PythonCode code, const ModuleFinder& find) {
    python::Program program{std::move(code), {}};
    std::set<std::string> tried;
    for (std::size_t next = 0; next <= program.modules.size(); ++next) {
        const PythonCode importer = next == 0 ? program.code : program.modules[next - 1];
        for (const std::string& name : importedModules(importer.source))
            for (const std::string& path : modulePaths(name, importer.fileName))
                if (tried.insert(path).second)
                    if (auto source = find(path))
                        program.modules.push_back({path, std::move(*source)});
    }
    return program;
}

bool definesFunction(const std::string& source, const std::string& function) {
    return source.find(function) != source.npos
        && std::ranges::any_of(logicalLines(source), [&](const LogicalLine& line) {
               return line.indent == 0 && line.tokens.size() > 1
                   && (line.tokens[0] == "def" || line.tokens[0] == "class")
                   && line.tokens[1] == function;
           });
}

std::vector<python::Program> readPrograms(const std::string& path, const std::string& entryPoint) {
    const std::vector<PythonCode> files = readPythonFiles(path);
    std::vector<PythonCode> answers(files.rbegin(), files.rend());
    std::erase_if(answers, [&](const PythonCode& file) {
        return entryPoint.empty()
            ? !definesFunction(file.source, "allreduce") && !definesFunction(file.source, "step")
            : !definesFunction(file.source, entryPoint);
    });
    std::vector<python::Program> programs;
    for (PythonCode main : answers.empty() ? std::vector{files[0]} : answers) {
        const std::string directory(directoryOf(main.fileName));
        const auto findModule = [&](const std::string& module) -> std::optional<std::string> {
            if (const auto written
                = std::ranges::find(files, directory + module, &PythonCode::fileName);
                written != files.end())
                return written->source;
            const auto file = std::filesystem::path(path).parent_path() / directory / module;
            if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored))
                return std::nullopt;
            return readPythonFiles(file)[0].source;
        };
        main.fileName.erase(0, directory.size());
        programs.push_back(withImportedModules(std::move(main), findModule));
    }
    return programs;
}

} // namespace ringside::submissions
