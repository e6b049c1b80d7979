// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/help/manual_window.h"

#include "views/widgets/screen_room.h"

#include <QDesktopServices>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>
#include <QTimer>

namespace ringside {

namespace {

/// Loads only built-in resources.
class ManualBrowser : public QTextBrowser {
public:
    ManualBrowser() {
        setOpenLinks(false);
        document()->setDocumentMargin(margin);
        connect(this, &QTextBrowser::sourceChanged, this, &ManualBrowser::formatPage);
        connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl& link) {
            if (link.scheme() == QLatin1String("https"))
                QDesktopServices::openUrl(link);
            else
                setSource(source().resolved(link));
        });
    }

protected:
    QVariant loadResource(int type, const QUrl& name) override {
        const QUrl url = source().resolved(name);
        if (url.scheme() != QLatin1String("qrc"))
            return QByteArray("");
        if (type != QTextDocument::ImageResource)
            return QTextBrowser::loadResource(type, url);
        const QImage image(u':' + url.path());
        return image.scaledToWidth(
            std::min(image.width(), viewport()->width() - 3 * margin), Qt::SmoothTransformation);
    }

private:
    static constexpr int margin = 18;

    void formatPage() {
        QTextCursor edit(document());
        edit.beginEditBlock();
        for (QTextFrame* frame : document()->rootFrame()->childFrames())
            if (auto* table = qobject_cast<QTextTable*>(frame)) {
                QTextTableFormat format = table->format();
                format.setCellPadding(4);
                format.setBorderCollapse(true);
                table->setFormat(format);
            }
        for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
            QTextBlockFormat format = block.blockFormat();
            format.setNonBreakableLines(false);
            if (format.headingLevel() > 1) {
                format.setTopMargin(margin);
                addAnchor(block);
            }
            if (format.headingLevel() > 1 || block.blockFormat().nonBreakableLines())
                QTextCursor(block).setBlockFormat(format);
        }
        edit.endEditBlock();
        QTimer::singleShot(
            0, this, [this] { scrollToAnchor(source().fragment()); }); // source() is set by then
    }

    /// Names it as GitHub does. Qt's Markdown reader gives headings no anchors.
    static void addAnchor(const QTextBlock& heading) {
        static const QRegularExpression punctuation(QStringLiteral(R"([^\w\- ])"));
        QTextCharFormat format;
        format.setAnchor(true);
        format.setAnchorNames({heading.text().toLower().remove(punctuation).replace(u' ', u'-')});
        QTextCursor cursor(heading);
        cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
        cursor.mergeCharFormat(format);
    }
};

} // namespace

ManualWindow::ManualWindow(QWidget* parent)
    : QDialog(parent) {
    setWindowTitle(tr("Manual"));
    auto* browser = new ManualBrowser;
    auto* back = new QPushButton(tr("&Back"));
    auto* contents = new QPushButton(tr("&Contents"));
    auto* search = new QLineEdit;
    browser->setAccessibleName(windowTitle());
    search->setPlaceholderText(tr("Find on this page"));
    search->setAccessibleName(search->placeholderText());
    auto* row = new QHBoxLayout;
    for (QPushButton* button : {back, contents}) {
        button->setAutoDefault(false);
        row->addWidget(button);
    }
    row->addWidget(search, 1);
    auto* column = new QVBoxLayout(this);
    column->addLayout(row);
    column->addWidget(browser, 1);
    connect(back, &QPushButton::clicked, browser, &QTextBrowser::backward);
    connect(browser, &QTextBrowser::backwardAvailable, back, &QWidget::setEnabled);
    connect(contents, &QPushButton::clicked, browser, &QTextBrowser::home);
    connect(search, &QLineEdit::returnPressed, this, [browser, search] {
        if (browser->find(search->text()))
            return;
        browser->moveCursor(QTextCursor::Start);
        browser->find(search->text());
    });
    resize(fittedSize(*this, {980, 760}));
    showPage(QStringLiteral("index.md"));
}

void ManualWindow::showPage(const QString& page) {
    findChild<QTextBrowser*>()->setSource(QUrl(QStringLiteral("qrc:/ringside/docs/") + page));
}

} // namespace ringside
