// Lets a patient create, list and revoke SMART Health Links to a chosen summary (docs/protocol.md, "Health links").
#include "client/patient/consent/chosen_summary.h"
#include "client/patient/consent/patient_links.h"
#include "client/patient/session/devices.h"
#include "client/patient/session/unwitnessed_choices.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/base64.h"
#include "core/crypto/primitives/aead.h"
#include "core/roles/patient/session/own_standings.h"
#include "core/roles/records/desk_notice.h"
#include "host/runtime/endpoints_file.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

// A late record may have an early date, so newer records are found by counting.
std::uint32_t count_clinical_records(const roles::WriteSet& step) {
  const auto is_clinical = [](const pat::HeldRecord& one) { return !roles::is_desk_notice(one.notice.terms.doctor); };
  return static_cast<std::uint32_t>(std::ranges::count_if(pat::records_of(step), is_clinical));
}

struct HealthLinkRow {
  std::string link, label, hospital;
  Time made, expires;
  OneOf<"open", "paused", "expired", "revoked", "locked", "ended", "revoking", "withdrawn"> state;
  std::size_t uses = 0, wrong_passcodes = 0;
  std::string url{}, passcode{};  // empty unless it is open, and the wallet has its key
  std::size_t newer_records = 0;
  std::string state_text{};
  CADUCEUS_KEYS(HealthLinkRow, link, label, hospital, made, expires, state, uses, wrong_passcodes, url, passcode, newer_records,
                state_text);
};
struct HealthLinkList {
  std::vector<HealthLinkRow> links;
  CADUCEUS_KEYS(HealthLinkList, links);
};

Failure link_state_text(const HealthLinkRow& row) {
  if (row.state == "open") return Failure("Active"_t);
  if (row.state == "paused") return Failure("Paused by the hospital"_t);
  if (row.state == "expired") return Failure("Expired"_t);
  if (row.state == "locked") return Failure("Locked after 10 wrong passcodes"_t);
  if (row.state == "revoking") return Failure("Not stopped yet: the hospital has not confirmed it"_t);
  if (row.state == "withdrawn") return Failure("Stopped, because a record in it may no longer be current"_t);
  return Failure("Stopped"_t);
}

HealthLinkRow say_health_link(const Wallet& wallet, const KnownLink& one, Report& report) {
  const auto& [own, status] = one;
  HealthLinkRow row{to_hex(status.handle), own.label.value, short_name(own.host),     own.made,
                    own.expires,           status.state,    status.uses.items.size(), status.wrong_passcodes};
  if (!is_over(status.state) && !one.may_work()) row.state = "expired";
  if (own.revocation == pat::LinkRevocation::record_withdrawn) row.state = "withdrawn";
  if (one.is_being_revoked()) row.state = "revoking";
  row.state_text = wallet.say(link_state_text(row));
  report.say(clinical::joined({row.link.substr(0, 8), row.label, row.state_text}, "  "));
  report.say("  " + wallet.say("Expiry: {0}. Uses: {1}. Wrong passcodes: {2}."_t,
                               {to_text(own.expires), std::to_string(row.uses), std::to_string(row.wrong_passcodes)}));
  if (row.state != "open" || own.url.value.empty()) return row;
  row.url = own.url.value;
  row.passcode = own.passcode.value;
  row.newer_records = std::max<std::size_t>(count_clinical_records(wallet.step()), own.records_held) - own.records_held;
  report.say("  " + row.url).say("  " + wallet.say("Passcode: {0}. Give it separately from the link."_t, {row.passcode}));
  if (row.newer_records > 0)
    report.say("  " + wallet.say("Newer records that this link lacks: {0}."_t, {std::to_string(row.newer_records)}));
  return row;
}

struct CreateLinkInput {
  RecordChoice choice;
  std::string label;
  std::uint64_t hours = 168;

  void declare(const Command& command) {
    choice.declare(command);
    command.add_option("--label", label, "A name by which you recognise the link; nobody else sees it"_t);
    command.add_option("--hours", hours, "How long the link works"_t).range(1, 24 * roles::most_link_days).shows_default();
  }
};

// Returns a linked hospital that answers, and its gateway. The mailbox host comes first, since it sends notifications.
Result<std::pair<Identity, std::string>> choose_link_host(Wallet& wallet) {
  const auto linked = pat::visited(wallet.step());
  for (const Identity& member : wallet.chains().addresses().members_from_home()) {
    if (pat::standing_at(wallet.step(), member).standing.suspends_grants()) continue;
    if (std::ranges::count(linked, member) == 0 || !wallet.chains().addresses().refresh(wallet.hospitals(), {&member, 1})) continue;
    const roles::EndpointList held = load_endpoints(wallet.folder());
    const auto* const one = held.of(member);
    if (one != nullptr && !one->endpoints.gateway.value.empty()) return std::pair(member, one->endpoints.gateway.value);
  }
  return failure("None of your hospitals offers links at present. Try again later, or print or download the summary."_t);
}

Result<void> upload_link(Wallet& wallet, const Identity& host, roles::PutLink put, ByteView sealed) {
  put.size = static_cast<std::uint32_t>(sealed.size());
  while (put.offset < put.size) {
    const ByteView part = sealed.subspan(put.offset, std::min<std::size_t>(roles::PutLink::part_bytes, put.size - put.offset));
    put.part.value.assign(part.begin(), part.end());
    TRY_VOID(wallet.hospitals().ask(host, put));
    put.offset += static_cast<std::uint32_t>(part.size());
  }
  return {};
}

// The key is stored only after the upload, so a failure leaves nothing that anybody could open.
Result<Reported<HealthLinkRow>> create_health_link(Wallet& wallet, const CreateLinkInput& input) {
  Reported<HealthLinkRow> report;
  report.troubles = look_first(wallet, false).troubles;
  TRY(const auto summary, chosen_summary(wallet, input.choice, fetch_long_records(wallet, report.troubles), report.troubles));
  const SecretKey key(wallet.rng().bytes<32>());
  const std::string document = summary_ips(wallet, *summary, report.troubles, roles::longest_link_file - aead_nonce_size - aead_tag_size);
  const Bytes sealed = seal(key, as_bytes(roles::link_file_header()), as_bytes(document), wallet.rng());
  if (sealed.size() > roles::longest_link_file || summary->records.size() > pat::OwnLink::most_records)
    return failure("This summary is too large for a link. Choose fewer records, or download it."_t);
  TRY(const auto host, choose_link_host(wallet));

  const std::string id = to_base64url(wallet.rng().bytes<32>()), viewer = host.second + "/shl/";
  const Time now = wall_clock();
  KnownLink link{{host.first, now, now + input.hours * 3'600'000, {shown_text(input.label, pat::OwnLink::longest_label)}},
                 {roles::link_handle(id)}};
  pat::OwnLink& own = link.own;
  const nlohmann::json payload{
      {"url", viewer + id}, {"key", to_base64url(key.expose())}, {"exp", own.expires.value() / 1000}, {"flag", "P"}};
  own.url.value = viewer + "#shlink:/" + to_base64url(as_bytes(json_line(payload)));
  own.passcode.value = std::to_string(1'000'000 + *decode<std::uint64_t>(wallet.rng().bytes<8>()) % 1'000'000).substr(1);
  const pat::RecordNames marked = records_with_held_updates(wallet.step());
  for (const pat::HeldRecord& record : summary->records) own.records.items.push_back(linked_record(record, marked.contains(record.name())));
  own.records_held = count_clinical_records(wallet.step());
  TRY_VOID(upload_link(wallet, own.host, {link.status.handle, roles::passcode_proof(id, own.passcode.value), own.expires}, sealed));

  roles::WriteSet step = wallet.step();
  step.put(pat::own_links, link.status.handle, own);
  TRY_VOID(wallet.commit(step));
  share_changes(wallet);
  report.output = say_health_link(wallet, link, report);
  return report;
}

[[gnu::noinline]] void say_health_links(const Wallet& wallet, Reported<HealthLinkList>& report) {
  std::multimap<Time, KnownLink, std::greater<>> newest_first;
  for (const KnownLink& one : known_links(wallet.step())) newest_first.emplace(one.own.made, one);
  for (const auto& [made, one] : newest_first) report.output.links.push_back(say_health_link(wallet, one, report));
}

Result<Reported<HealthLinkList>> list_health_links(Wallet& wallet, const ListInput& input) {
  Reported<HealthLinkList> report;
  report.troubles = look_first(wallet, input.is_offline).troubles;
  if (!input.is_offline) fetch_all_links(wallet, report.troubles);
  if (wallet.step().has_under(pat::own_links, {})) say_health_links(wallet, report);
  if (report.output.links.empty()) report.say(wallet.say("You have no links."_t));
  return report;
}

struct RevokeLinkInput {
  std::string link;

  void declare(const Command& command) { command.add_option("--link,link", link, "The link's id or its prefix"_t).required(); }
};

Result<Reported<HealthLinkRow>> revoke_health_link(Wallet& wallet, const RevokeLinkInput& input) {
  roles::WriteSet step = wallet.step();
  std::vector<roles::LinkHandle> handles;
  for (const KnownLink& one : known_links(step)) handles.push_back(one.status.handle);
  const auto handle = choose_id(input.link, handles);
  if (!handle) return tl::unexpected(Failure::of(Reject::link_unknown));
  KnownLink link{*step.get(pat::own_links, *handle), {*handle}};
  link.own.revocation = std::max(link.own.revocation, pat::LinkRevocation::by_patient);
  step.put(pat::own_links, *handle, link.own);
  TRY_VOID(wallet.commit(step));
  std::size_t changes = 0;
  ask_link_hosts(wallet, {link.own.host}, changes);
  share_changes(wallet);
  link.status = wallet.step().get(pat::link_statuses, *handle).value_or(link.status);
  Reported<HealthLinkRow> report;
  report.output = say_health_link(wallet, link, report);
  say_if_unwitnessed(wallet, report);
  if (link.is_being_revoked()) report.missing = unconfirmed_link_revocation(wallet, link.own.host);
  return report;
}

}  // namespace

void add_links(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "health-link create",
                            "Share a summary with any doctor, as a SMART Health Link with a passcode"_t,
                            "patient health-link create --dir pat-a --hours 24", create_health_link));
  table.push_back(operation(Effect::reads, "health-link list", "List your links, and how often they were opened"_t,
                            "patient health-link list --dir pat-a", list_health_links));
  table.push_back(operation(Effect::writes, "health-link revoke", "Stop a link"_t, "patient health-link revoke 5d12ab34 --dir pat-a",
                            revoke_health_link));
}

}  // namespace caduceus
