// SPDX-License-Identifier: GPL-3.0-or-later
// What a program can wait for at its node: messages, its own sends, notices. (Computing is in
// node.cpp.)
#include "engine/node/node.h"

namespace ringside {

void Node::Awaiter::link(std::coroutine_handle<> handle) {
    m_handle = handle;
    m_linked = true;
    m_next = m_node.m_waiting;
    if (m_next)
        m_next->m_previous = this;
    m_node.m_waiting = this;
}

void Node::Awaiter::unlink() {
    if (!m_linked)
        return;
    (m_previous ? m_previous->m_next : m_node.m_waiting) = m_next;
    if (m_next)
        m_next->m_previous = m_previous;
    m_previous = m_next = nullptr;
    m_linked = false;
}

void Node::Awaiter::resume() {
    unlink();
    m_node.m_setup.loop.post(m_handle);
}

// --- receiving
// ---------------------------------------------------------------------------------------

Node::Receive Node::receive(Rank from, const Tag& tag) {
    return Receive(*this, from, tag);
}
Node::Receive Node::receiveAny(const Tag& tag) {
    return Receive(*this, noRank, tag);
}

Node::Receive::~Receive() {
    cancel();
}

void Node::Receive::cancel() {
    if (std::exchange(m_inInbox, false))
        m_node.m_inbox.cancel(m_key);
}

bool Node::Receive::await_ready() {
    m_node.throwIfFailed();
    m_packet = m_node.m_inbox.tryTake(m_key);
    return m_packet != nullptr;
}

void Node::Receive::await_suspend(std::coroutine_handle<> handle) {
    link(handle);
    m_inInbox = true;
    m_node.m_inbox.wait(m_key, this);
}

void Node::Receive::take(Packet* packet) {
    m_inInbox = false;
    m_packet = packet;
    resume();
}

Message Node::Receive::await_resume() {
    if (!m_packet) {
        m_node.throwIfFailed();
        throw Interrupted();
    }
    return Message(std::exchange(m_packet, nullptr), &m_node.m_setup.pool);
}

Node::SendsDone Node::sendsDone() {
    return SendsDone(*this);
}
Node::SendsDone::~SendsDone() {
    cancel();
}
void Node::SendsDone::cancel() {
    std::erase(m_node.m_sendsDone, this);
}

bool Node::SendsDone::await_ready() {
    m_node.throwIfFailed();
    return m_node.hasSentAll();
}

void Node::SendsDone::await_suspend(std::coroutine_handle<> handle) {
    link(handle);
    m_node.m_sendsDone.push_back(this);
}

void Node::SendsDone::await_resume() {
    m_node.throwIfFailed();
}

// --- notices
// ---------------------------------------------------------------------------------------

void Node::Notice::raise() {
    m_raised = true;
    if (Next* waiting = std::exchange(m_waiting, nullptr))
        waiting->resume();
}

Node::Notice::Next Node::Notice::next() {
    return Next(*this);
}

bool Node::Notice::Next::await_ready() {
    m_node.throwIfFailed();
    return m_notice.m_raised;
}

void Node::Notice::Next::await_suspend(std::coroutine_handle<> handle) {
    link(handle);
    m_notice.m_waiting = this;
}

void Node::Notice::Next::await_resume() {
    if (!m_notice.m_raised)
        m_node.rethrow();
    m_notice.m_raised = false;
}

void Node::Notice::Next::cancel() {
    if (m_notice.m_waiting == this)
        m_notice.m_waiting = nullptr;
}

} // namespace ringside
