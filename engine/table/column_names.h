// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string_view>

namespace ringside {

/// How strongly a column's name suggests that it is the label.
enum class LabelHint : std::uint8_t { None, Weak, Likely, Certain };
LabelHint labelHint(std::string_view name);

/// True for "id", "PassengerId", "Unnamed: 0", "row_number" and similar names.
bool isIdName(std::string_view name);

/// True for events that a yes/no label often records, such as "Purchased" and "is_fraud".
bool isEventName(std::string_view name);

/// True for results such as "Sales", and with `compounds` also for "Loan_Status".
bool isResultName(std::string_view name, bool compounds);

/// True for who, when and where ("Sex", "year", "region"), which are rarely predicted.
bool isAttributeName(std::string_view name);

/// True for "Sample Number", "patient_no" and similar names.
bool isCounterName(std::string_view name);

} // namespace ringside
