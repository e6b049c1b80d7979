// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/lesson/prepared_lesson.h"

#include <string>

namespace ringside {

/// A built-in lesson with one student's values, simulated on construction.
class PlaygroundLesson {
public:
    /// An empty student ID gives the values for a class. Throws Error if there is no such lesson.
    PlaygroundLesson(const std::string& name, const std::string& student);

    /// The data of an exported lesson page with one variant, and the "links" of its runs.
    std::string content();
    /// Simulates one combination of an act's settings: the same data for its run, and "try".
    std::string experiment(const std::string& act, std::size_t number);

private:
    PreparedLesson m_prepared;
};

} // namespace ringside
