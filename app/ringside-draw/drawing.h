// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QApplication>

#include <filesystem>
#include <string>

namespace ringside {

/// What drawing needs in a program without a window: an application on no screen. One at a time.
class Drawing {
public:
    Drawing();

private:
    int m_count = 1;
    /// Qt 6.11 looks for qt.conf, and so for the portable archive's plugins, beside this path.
    std::string m_program = std::filesystem::read_symlink("/proc/self/exe");
    char* m_words[2] = {m_program.data(), nullptr};
    QApplication m_application;
};

/// Loads the texts for --lang into a Drawing; empty = English. Throws ScenarioError.
void useLanguage(const std::string& code);

} // namespace ringside
