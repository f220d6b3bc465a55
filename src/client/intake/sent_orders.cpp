#include "client/intake/sent_orders.h"

#include <algorithm>

#include "core/crypto/primitives/hash.h"
#include "host/formats/hl7v2/hl7v2_timing.h"

namespace caduceus::intake {
namespace {

namespace v2 = formats::v2;
using clinical::is_among;

std::string stated_values(v2::Segments order) {
  std::string all;
  for (const v2::Segment& one : order) {
    if (one.name() != "OBX" || one[5].empty() || is_among(one[11].code(), {"D", "W", "X", "N"})) continue;
    all.append(one[3].code()).append("\r").append(one[5].raw()).append("\r");
  }
  return all;
}

OrderMarks marks_of(const std::string& what, const std::string& time, const std::string& values, bool is_document) {
  constexpr std::size_t to_day = 8, to_minute = 12;
  const std::string digits = time.substr(0, std::min(to_minute, time.find_first_not_of("0123456789")));
  OrderMarks marks;
  marks.values = sha256(as_bytes(values));
  if (digits.size() >= to_day) marks.day = sha256(as_bytes(digits.substr(0, to_day)));
  // Senders pad a day with zeros.
  if (digits.size() == to_minute && !digits.ends_with("0000")) marks.occasion = hash({as_bytes(what), as_bytes(digits)});
  // Many patients have the same undated "negative".
  if (is_document || digits.size() >= to_day) marks.content = hash({marks.values, as_bytes(digits)});
  return marks;
}

v2::Field order_number(const v2::Segment& obr, const v2::Segment& orc) {
  return obr[3].otherwise(orc[3]).otherwise(obr[2]).otherwise(orc[2]);
}

void add_reported(SentOrders& orders, const v2::Message& message, v2::Segments order, const v2::Segment& orc) {
  const v2::Segment& obr = order.front();
  const std::string number = clinical::first_of({order_number(obr, orc).code(), obr[7].code()});
  if (number.empty() || obr.name() != "OBR" || message.type() == "MDM") return;
  orders.reported.emplace(clinical::joined({"results", message.sender(), number, obr[4].code()}, "\r"), sha256(as_bytes(obr[7].code())));
  orders.revises = orders.revises || std::ranges::any_of(order, [&](const v2::Segment& one) {
                     return is_among((one.name() == "OBX" ? one[11] : obr[25]).code(), {"C", "M", "A", "B", "D", "W", "X", "N"});
                   });
}

std::optional<SentOrder> sent_order(const v2::Translation& message, v2::Segments order, const v2::Segment& orc) {
  const v2::Segment& head = order.front();
  const std::string values = stated_values(order);
  if (values.empty()) return std::nullopt;
  if (head.name() == "OBR") {
    const std::string number = order_number(head, orc).code();
    const std::string test = clinical::first_of({head[4].code(), head[4].code(2)});
    if (number.empty() || is_among(head[25].code(), {"X", "D", "W"})) return std::nullopt;
    const std::string time = head[7].otherwise(v2::first_named(order, "OBX")[14]).otherwise(v2::first_named(order, "SPM")[17][1]).code();
    return SentOrder{{clinical::joined({"order", message.sender, number, test, head[26].code(2)}, "\r")},
                     marks_of(test, time, values, false),
                     message.other_issuer(order_number(head, orc))};
  }
  if (head[12].empty() || message.event == "T11" || is_among(head[19].code(), {"CA", "OB"})) return std::nullopt;
  const auto number_in = [&](const v2::Field& field) {
    return clinical::joined({"document", message.sender, clinical::first_of({field.code(), field.code(3)})}, "\r");
  };
  SentOrder document{
      {number_in(head[12])}, marks_of(head[2].text(), head[4].otherwise(head[6]).code(), values, true), message.other_issuer(head[12])};
  if (is_among(message.event, {"T09", "T10"}) && !head[13].empty()) document.numbers.push_back(number_in(head[13]));
  return document;
}

// Takes the segments from an ORC to the next. An ending has no order, since it is rightly sent for the wrong patient.
std::optional<SentOrder> sent_medicine(const v2::Translation& message, v2::Segments order) {
  const auto count = [&](std::string_view name) { return std::ranges::count(order, name, &v2::Segment::name); };
  const v2::Segment &orc = order.front(), &rxo = v2::first_named(order, "RXO"), &rxe = v2::first_named(order, "RXE"),
                    &rxd = v2::first_named(order, "RXD"), &rxa = v2::first_named(order, "RXA");
  // A standing order has one placer's number for all who are vaccinated under it.
  const v2::Field number = message.type == "VXU" ? orc[3].otherwise(orc[2]) : orc[2].otherwise(orc[3]);
  const v2::Field product = rxe[2].otherwise(rxo[1]).otherwise(rxd[2]).otherwise(rxa[5]);
  const bool is_prescription = count("RXA") + count("RXD") == 0;
  const bool has_ended =
      !is_among(v2::prescription_status(orc), {"active", "unknown", is_prescription ? "active" : "completed"}) || rxa[21].code() == "D";
  // Vaccination registers give the number 9999 to every dose that was not given.
  const bool has_number = !number.code().empty() && !(message.type == "VXU" && number.code() == "9999");
  if (has_ended || !has_number || product.empty() || count("RXO") > 1 || count("RXE") > 1 || count("OBR") > 0) return std::nullopt;
  const std::vector<v2::Schedule> schedules = v2::schedules_in(order, rxe[1].otherwise(orc[7]));
  const v2::Field start = schedules.empty() ? v2::Field() : schedules.front().start;
  const std::string time = rxa[3].otherwise(rxd[3]).otherwise(start).otherwise(orc[9]).otherwise(orc[15]).code();
  const std::string what = clinical::first_of({product.code(), product.code(2)});
  const std::string dose = rxa[6].otherwise(rxd[4]).otherwise(rxe[3]).otherwise(rxo[2]).code();
  return SentOrder{{clinical::joined({"medicine", message.sender, number.code(), what}, "\r")},
                   marks_of(what, time, dose, false),
                   message.other_issuer(number),
                   is_prescription};
}

bool is_withdrawal(v2::Segments order) {
  const auto all_have = [&](std::string_view name, std::size_t field, std::initializer_list<std::string_view> codes) {
    return !v2::first_named(order, name).text.empty() &&
           std::ranges::all_of(order, [&](const v2::Segment& one) { return one.name() != name || is_among(one[field].code(), codes); });
  };
  if (order.front().name() != "ORC") return order.front().name() == "OBR" && all_have("OBX", 11, {"W", "D"});
  const auto is_detail = [](const v2::Segment& one) { return is_among(one.name(), {"OBR", "RQD", "ODS", "ODT"}); };
  return all_have("RXA", 21, {"D"}) || (v2::prescription_status(order.front()) == "cancelled" && std::ranges::none_of(order, is_detail));
}

void add_numbers(SentOrders& orders, v2::Segments order, const v2::Segment& orc) {
  const v2::Segment& head = order.front();
  std::set<std::string> numbers;
  if (head.name() != "TXA") numbers = {head[2].code(), head[3].code(), orc[2].code(), orc[3].code()};
  numbers.erase("");
  if (!numbers.empty() && is_withdrawal(order)) {
    orders.withdrawn.push_back(std::move(numbers));
  } else {
    orders.stated.merge(numbers);
    orders.only_withdraws = false;
  }
}

// `head` is what precedes the first order.
bool has_other_content(v2::Segments head, v2::Segments all, bool has_medicines) {
  const auto has = [](v2::Segments segments, std::initializer_list<std::string_view> names) {
    return std::ranges::any_of(segments, [&](const v2::Segment& one) { return is_among(one.name(), names); });
  };
  return has(head, {"OBX"}) || has(all, {"AL1", "IAM", "DG1", "PRB", "PR1", "ZAL", "ZAM"}) ||
         has(has_medicines ? head : all, {"RXO", "RXE", "RXA", "RXD"});
}

std::set<std::string> threads_in(const v2::Message& message) {
  std::set<std::string> all;
  const bool has_tests = !v2::first_named(message.segments, "OBR").text.empty();
  const auto add = [&](const std::string& kind, const v2::Field& number) {
    const std::string id = clinical::first_of({number.code(), number.code(3)});
    if (!id.empty()) all.insert(clinical::joined({kind, id, clinical::first_of({number.code(2), message.header()[3].code()})}, "\r"));
  };
  for (const v2::Segment& one : message.segments) {
    for (const std::size_t i : {0U, 1U}) {
      if (one.name() == "TXA") add("document", one[12 + i]);
      if (one.name() == "OBR") add("test " + one[4].code(), one[2 + i]);
      if (one.name() == "ORC" && !has_tests && message.type() != "VXU") add("prescription", one[2 + i]);
    }
  }
  return all;
}

}  // namespace

SentOrders orders_in(std::string_view message, const formats::Decoding& decoding) {
  const auto parsed = v2::parse_message(message, decoding);
  if (!parsed) return {};
  SentOrders orders{.threads = threads_in(*parsed)};
  const bool has_medicines = is_among(parsed->type(), {"ORM", "OMP", "RDE", "RDS", "RAS", "VXU"});
  if (!has_medicines && !is_among(parsed->type(), {"ORU", "OUL", "MDM"})) return orders;
  const v2::Translation header(*parsed);
  orders.sent = static_cast<std::uint64_t>(std::max<clinical::Seconds>(0, clinical::seconds_of(header.sent).value_or(0)));
  const v2::Segments all = parsed->segments;
  const v2::Segment none;
  const auto begins_order = [&](const v2::Segment& one) {
    return has_medicines ? one.name() == "ORC" : is_among(one.name(), {"OBR", "TXA"});
  };
  orders.has_more = has_other_content({all.begin(), std::ranges::find_if(all, begins_order)}, all, has_medicines);
  orders.only_withdraws = !orders.has_more;
  for (auto one = all.begin() + 1; one != all.end(); ++one) {
    if (!begins_order(*one)) continue;
    const v2::Segments segments(one, std::find_if(one + 1, all.end(), begins_order));
    const v2::Segment& orc = std::prev(one)->name() == "ORC" ? *std::prev(one) : none;
    add_reported(orders, *parsed, segments, orc);
    add_numbers(orders, segments, has_medicines ? none : orc);
    if (auto order = has_medicines ? sent_medicine(header, segments) : sent_order(header, segments, orc)) {
      orders.all.push_back(*std::move(order));
    } else if (parsed->type() != "MDM" || !v2::first_named(segments, "OBX").text.empty()) {
      orders.has_more = true;
    }
  }
  for (const auto& one : orders.reported) orders.threads.insert(one.first);
  return orders;
}

}  // namespace caduceus::intake
