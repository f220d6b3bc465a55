#include "browser/shut_out.h"

#include "browser/folder.h"
#include "browser/password_change.h"
#include "client/patient/account/replaced_keys.h"
#include "client/patient/session/wallet_names.h"
#include "core/roles/patient/account/patient_succession.h"
#include "host/store/durable_file.h"
#include "host/store/public_file.h"

namespace caduceus::browser {
namespace {

using roles::patient::key_replacements;
using roles::patient::KeyReplacement;

constexpr std::string_view question_file = "/wallet/question-due", signed_out_file = "/wallet/signed-out";
constexpr std::string_view enrolling_file = "/wallet/enrolling-successor";  // has the time at which the attempt began

std::unique_ptr<Wallet> old_wallet;

void set_flag(std::string_view file, bool is_set) {
  if (std::filesystem::exists(file) == is_set) return;
  std::error_code none;
  CHECK(is_set ? write_durably(file, {}, IfExists::replace).has_value() : std::filesystem::remove(file, none));
}

bool is_moving() { return exists(MemberFolder(old_folder).keystore()); }

std::optional<std::pair<Identity, KeyReplacement>> stored_replacement(const Wallet& wallet) {
  std::optional<std::pair<Identity, KeyReplacement>> found;
  wallet.step().for_each_under(key_replacements, {}, [&](const Identity& before, const KeyReplacement& one) {
    found.emplace(before, one);
    return false;
  });
  return found;
}

nlohmann::json replacement_json(const KeyReplacement& replacement) {
  nlohmann::json json{
      {"had_card", replacement.had_card}, {"had_fingers", replacement.had_fingers}, {"had_links", replacement.had_links.value.has_value()}};
  const auto add = [&](const char* key, const std::vector<Identity>& all) {
    json[key] = nlohmann::json::array();
    for (const Identity& one : all) json[key].push_back(short_name(one));
  };
  add("waiting", replacement.waiting.items);
  add("unread", replacement.unread.items);
  return json;
}

Result<void> enrol_and_switch(std::unique_ptr<Wallet>& wallet) {
  // The token may have expired, or its hospital may stay down. An identity without records can be abandoned.
  constexpr std::uint64_t start_over_after = 3'600'000;  // ms
  if (const auto begun = load<Time>(enrolling_file, "a time"_t); !begun || distance(*begun, wall_clock()) > start_over_after) {
    TRY_VOID(write_durably(enrolling_file, encode(wall_clock()), IfExists::replace));
    erase_folder(next_folder);
  }
  TRY_VOID(enrol_successor(*wallet, next_folder));
  set_flag("/next/code-due", true);
  Passphrase passphrase(wallet->passphrase().text());
  const Language language = wallet->language();
  wallet.reset();
  switch_to_next_folder();
  auto opened = Wallet::open(folder, std::move(passphrase), language);
  CHECK(opened);  // it was open a moment ago, for the enrolment
  wallet = *std::move(opened);
  return {};
}

Result<std::vector<Message>> move_records(Wallet& wallet) {
  if (!old_wallet) {
    TRY(old_wallet, Wallet::open(old_folder, wallet.passphrase().text(), wallet.language()));
  }
  old_wallet->speak(wallet.language());
  TRY(Report report, replace_keys(*old_wallet, wallet));
  if (!report.missing.empty()) return std::move(report.troubles);
  old_wallet.reset();
  erase_folder(old_folder);
  return {};
}

}  // namespace

void ask_about_lost_device() { set_flag(question_file, true); }
void keep_other_devices() { set_flag(question_file, false); }

void begin_shut_out() {
  if (!is_moving()) set_flag(enrolling_file, true);
  set_flag(question_file, false);
}

std::vector<Message> resume_shut_out(std::unique_ptr<Wallet>& wallet) {
  using Troubles = std::vector<Message>;
  if (!is_moving() && !std::filesystem::exists(enrolling_file)) return {};
  if (!staged_password().empty()) return {};
  const auto done = is_moving() ? move_records(*wallet) : enrol_and_switch(wallet).map([] { return Troubles(); });
  return done ? *done : Troubles{done.error()};
}

Result<void> dismiss_shut_out(Wallet& wallet) {
  roles::WriteSet step = wallet.step();
  if (const auto stored = stored_replacement(wallet); stored && !is_moving()) step.erase(key_replacements, stored->first);
  return wallet.commit(step);
}

Report what_ends(Wallet& wallet) {
  refresh_names(wallet, true);  // A wallet that was just recovered does not know its doctors' names.
  return Report{{"endings", "", endings_in_words(wallet)}};
}

void note_whether_signed_out(const Result<Report>& synced) {
  if (synced || synced.error().has_cause(Reject::name_replaced)) set_flag(signed_out_file, !synced);
}

void add_shut_out_standing(const Wallet& wallet, Report& standing) {
  const bool is_enrolling = std::filesystem::exists(enrolling_file);
  const auto stored = is_enrolling ? std::nullopt : stored_replacement(wallet);
  nlohmann::json progress;
  if (is_enrolling || is_moving() || stored) {
    progress = replacement_json(stored ? stored->second : KeyReplacement{});
    progress["stage"] = is_enrolling ? "enrolling" : is_moving() ? "moving" : "done";
  }
  standing.add({"is_question_due", "", std::filesystem::exists(question_file)})
      .add({"is_signed_out", "", std::filesystem::exists(signed_out_file)})
      .add({"shut_out", "", std::move(progress)});
}

}  // namespace caduceus::browser
