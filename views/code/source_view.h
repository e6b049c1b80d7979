// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "views/portable/theme/theme.h"

#include <QPlainTextEdit>

#include <map>

namespace ringside {

/// Read-only source text. A margin has the line numbers and the workers that are on each line.
class SourceView : public QPlainTextEdit {
    Q_OBJECT
public:
    using Marks = std::map<int, std::vector<Rank>>; ///< by line, from 1

    explicit SourceView(QWidget* parent = nullptr);

    /// Reserves room in the margin for the marks of `workers` workers.
    void setCode(const PythonCode&, int workers = 0);
    void setTheme(const Theme&);
    void setScale(double scale);
    /// Scrolls to the marks if none of them is visible. `isError` marks where the code stopped.
    void setMarks(const Marks&, bool isError = false);
    const Marks& marks() const { return m_marks; }

protected:
    void resizeEvent(QResizeEvent*) override;
    bool eventFilter(QObject*, QEvent*) override;

private:
    void arrangeMargin();
    void paintMargin();
    void highlightLines();
    void revealMarks();

    QWidget* m_margin;
    Theme m_theme = Theme::light();
    std::string m_source;
    Marks m_marks;
    int m_workers = 0;
    bool m_isError = false;
};

/// "W0–3", "W0,2"
QString rankListText(const std::vector<Rank>&);

} // namespace ringside
