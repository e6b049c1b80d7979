// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/widgets/save_dialog.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QStandardPaths>

namespace ringside {

QString documentsFolder() {
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return QFileInfo(folder).isDir() ? folder : QDir::homePath();
}

void askWhereToSave(QWidget* parent, const QString& title, const QStringList& filters,
    const QString& name, std::function<void(const QString& path)> take) {
    auto* dialog = new QFileDialog(parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters(filters);
    const auto takeEnding = [dialog](const QString& filter) {
        dialog->setDefaultSuffix(filter.section(QStringLiteral("*."), 1).remove(u')'));
    };
    takeEnding(filters.front());
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, takeEnding);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, std::move(take));
    const QFileInfo proposed(name);
    const QFileInfo folder(proposed.isAbsolute() ? proposed.path() : dialog->directory().path());
    dialog->setDirectory(
        folder.isDir() && folder.isWritable() ? folder.filePath() : documentsFolder());
    dialog->selectFile(proposed.fileName());
    dialog->open();
}

} // namespace ringside
