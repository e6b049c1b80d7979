// SPDX-License-Identifier: GPL-3.0-or-later
// One worker or server of a run; started by ringside-cli, configured on standard input.
#include "engine/process/node_process.h"
#include "engine/python/python_program.h"

#include <iostream>
#include <iterator>
#include <new>

int main(int argc, char** argv) {
    using namespace ringside;
    try {
        const std::string text{std::istreambuf_iterator<char>(std::cin), {}};
        const NodeConfiguration configuration = nodeConfigurationFromJson(text);
        // Consent is on the command line, because the configuration may come from another machine.
        std::shared_ptr<const UserCode> userCode;
        if (argc == 4 && std::string_view(argv[1]) == "--python" && configuration.scenario.python)
            userCode
                = std::make_shared<python::PythonProgram>(python::PythonLauncher(argv[2], argv[3]),
                    *configuration.scenario.python, configuration.rank, 1);
        requireConsent(configuration.scenario, userCode.get());
        return NodeProcess(configuration, RINGSIDE_VERSION, userCode).run();
    } catch (const std::bad_alloc&) {
        std::cerr << "there is not enough memory for this node\n";
        return 1;
    } catch (const std::exception& error) {
        std::cerr << error.what() << '\n';
        return 1;
    }
}
