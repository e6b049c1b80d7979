// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/hostile/failing_memory.h"

#include <dlfcn.h>
#include <execinfo.h>
#include <sqlite3.h>

#include <atomic>
#include <cstdlib>
#include <cstring>
#include <limits>
#include <new>

namespace ringside {

namespace {

constexpr std::int64_t never = std::numeric_limits<std::int64_t>::max();
std::atomic<std::int64_t> left = never, held = 0;
std::atomic<bool> lasting = false;

/// The JSON library allocates in a destructor, which may not throw: memory that runs out just there
/// ends the program, and no caller could help it.
bool isInJsonDestructor() {
    void* callers[16];
    const int count = backtrace(callers, 16);
    for (int i = 0; i < count; ++i) {
        Dl_info function{};
        if (dladdr(callers[i], &function) && function.dli_sname
            && std::strstr(function.dli_sname, "json_value7destroy"))
            return true;
    }
    return false;
}

bool fails() {
    if (left.load(std::memory_order_relaxed) == never)
        return false;
    const std::int64_t before = left.fetch_sub(1);
    if (before > 0 || (before < 0 && !lasting))
        return false;
    const bool spared = isInJsonDestructor();
    if (spared && before == 0)
        left = 0; // the next one, then
    return !spared;
}

sqlite3_mem_methods usual;

/// SQLite asks once, when it is used first.
const bool sqliteFails = [] {
    sqlite3_config(SQLITE_CONFIG_GETMALLOC, &usual);
    sqlite3_mem_methods failing = usual;
    failing.xMalloc = [](int size) { return fails() ? nullptr : usual.xMalloc(size); };
    failing.xRealloc
        = [](void* block, int size) { return fails() ? nullptr : usual.xRealloc(block, size); };
    return sqlite3_config(SQLITE_CONFIG_MALLOC, &failing) == SQLITE_OK;
}();

} // namespace

FailingMemory::FailingMemory(std::int64_t after, bool forGood) {
    isInJsonDestructor(); // the first call loads a library
    lasting = forGood;
    left = after;
}

FailingMemory::~FailingMemory() {
    left = never;
}

bool FailingMemory::hasFailed() {
    return left < 0;
}

std::int64_t FailingMemory::blocks() {
    return held;
}

} // namespace ringside

void* operator new(std::size_t size) {
    void* block = ringside::fails() ? nullptr : std::malloc(size > 0 ? size : 1);
    if (!block)
        throw std::bad_alloc();
    ++ringside::held;
    return block;
}

/// The standard library's version calls the one above, but AddressSanitizer's does not.
void* operator new(std::size_t size, const std::nothrow_t&) noexcept {
    try {
        return operator new(size);
    } catch (const std::bad_alloc&) {
        return nullptr;
    }
}

void operator delete(void* block) noexcept {
    if (block)
        --ringside::held;
    std::free(block);
}

void operator delete(void* block, std::size_t) noexcept {
    operator delete(block);
}
