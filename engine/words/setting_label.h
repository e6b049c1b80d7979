// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <string_view>

namespace ringside {

struct Scenario;
struct Setting;

/// The translated label of a setting, for every control and message. A scenario makes it more
/// precise where the meaning varies: a split model has a batch per replica.
QString settingLabel(const Setting&, const Scenario* = nullptr);
/// The path must be that of a setting.
QString settingLabel(std::string_view path, const Scenario* = nullptr);

} // namespace ringside
