// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;

namespace ringside {

class MachineTable;
class Measurements;
class Session;
class SpeedPanel;

/// Other computers join here: what to type on each, who has, how fast a run on them will be. It can
/// stay open while the set-up is changed.
class MachinesWindow : public QWidget {
    Q_OBJECT
public:
    /// Both outlive it.
    MachinesWindow(Session& session, const Measurements& measurements, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Lets machines join.
    void open();
    const SpeedPanel& speed() const { return *m_speed; }

signals:
    void runWanted();

protected:
    void closeEvent(QCloseEvent* event) override;

private:
    QWidget* makeWords();
    QWidget* makeList();
    QWidget* makeWays();
    QWidget* makeEnd();
    QPushButton* makeCopy(const QString& name, const QLabel* text);
    void refresh();
    void showWords();

    Session& m_session;
    const Measurements& m_measurements;
    QLabel *m_command, *m_code, *m_others;
    QLabel *m_title, *m_hint, *m_refusals;
    QLabel *m_ssh, *m_slurm, *m_mpi; ///< the command for those who type nothing on each machine
    QWidget* m_ways; ///< these
    MachineTable* m_table;
    SpeedPanel* m_speed;
    QPushButton* m_dismiss;
    QCheckBox* m_measure;
    QPushButton* m_run;
};

} // namespace ringside
