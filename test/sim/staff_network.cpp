#include "test/sim/staff_network.h"

#include "core/roles/doctor/records/catalogue_refresh.h"
#include "core/roles/hospital/consent/catalogues.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/sim/staff_steps.h"

namespace caduceus::sim::staff::rights {
namespace {

namespace agent = roles::agent;
using roles::row_of;
using roles::WriteSet;

// Draws one of the first requests, which need no link or employment at the hospital, or else any.
template <std::size_t count>
const roles::RequestRow* draw(const std::array<const roles::RequestRow*, count>& requests, bool is_known_there, SeededRng& rng) {
  constexpr std::size_t for_strangers = 3;
  return requests.at(rng.below(is_known_there ? count : for_strangers));
}

constexpr std::array patients_requests{row_of<roles::Collect>,    row_of<roles::Deposit>,       row_of<roles::Leave>,
                                       row_of<roles::AskOwnPage>, row_of<roles::KeepTeamGrant>, row_of<roles::PutLink>};
constexpr std::array doctors_requests{row_of<roles::Collect>,     row_of<roles::Deposit>,     row_of<roles::Upload>,
                                      row_of<roles::ReleaseHold>, row_of<roles::AskRegister>, row_of<roles::SearchByNumber>};

}  // namespace

Time Network::now() const { return time_at(model_.now); }

Licence Network::licence_of(Id doctor) const {
  return {people().hospital(doctor), people().doctor(doctor), 0, start, nodes_.at(doctor).licensed_until};
}

roles::PatientName Network::name_of(Id wallet) const {
  if (model_.wallets[wallet].person == adult) return {{"Ann Lee"}, {"1950-03-02"}};
  return {{"Ben Okafor"}, {"2009-01-" + std::to_string(15 + (model_.majority / 24))}};
}

std::optional<roles::Appointment> Network::appointment(Id wallet, std::optional<Hour> until) const {
  if (!until) return std::nullopt;
  roles::Appointment made{{{std::to_string(model_.now)}}};
  if (until != never) made.until = time_at(*until);
  const Time majority = roles::day_of_majority(name_of(wallet).born.value, 18).value();
  made.ends_at_majority = now() < majority && majority <= made.until.value_or(majority);
  if (made.ends_at_majority && bug_ != "ignore-majority") made.until = majority;
  return made;
}

roles::AdmitterOf Network::admitters() const {
  return [this](const Identity& account) { return people().hospital(model_.wallets.at(wallet_of(account)).admitter); };
}

Entry Network::entry(Id h, Id wallet) {
  const WriteSet view(nodes_.at(h).disk);
  const Identity patient = identity_of(wallet);
  const auto answer = pass_gate(view, h, draw(patients_requests, model_.wallets[wallet].at.at(h).is_linked, rng_), patient, now());
  const auto registered = view.get(roles::representations, patient).value_or(roles::Representation{});
  Entry found{answer.has_value(), !answer && answer.error() == Reject::name_replaced, registered.has_ended(now())};
  if (const auto acting = registered.appointment(); acting && !found.has_ended) found.representative = std::stoull(acting->who.name.value);
  return found;
}

Checked<void> Network::ask_as_doctor(Id h, Id doctor, const roles::RequestRow* request) {
  const WriteSet view(nodes_.at(h).disk);
  const Identity &employer = people().hospital(doctor), &caller = people().doctor(doctor);
  auto listed_until = nodes_.at(h).directories.licensed_until(view, employer, caller);
  if (bug_ == "ignore-licence-date" && listed_until != Time()) listed_until.reset();
  return pass_gate(view, h, request, caller, now(), {employer, is_revoked(doctor), listed_until});
}

Checked<void> Network::show_licence(Id h, Id doctor) {
  TRY_VOID(ask_as_doctor(h, doctor, row_of<roles::AskCatalogue>));
  return check_licence(people().signing(doctor).verification_key(), licence_of(doctor), now());
}

Service Network::service(Id h, Id doctor) {
  const auto answer = ask_as_doctor(h, doctor, draw(doctors_requests, h == doctor, rng_));
  return {answer.has_value(), !answer && answer.error() == Reject::doctor_revoked, show_licence(h, doctor).has_value(),
          ask_as_doctor(h, doctor, row_of<roles::AskRenewals>).has_value()};
}

bool Network::write_link(Id h, Id wallet, WriteSet& step) {
  read_notices(h, h, step);
  nodes_.at(h).disk.apply(step);
  apps_.try_emplace(wallet);
  return true;
}

bool Network::admit(Id h, Id before, Id wallet, std::optional<Hour> represented_until) {
  WriteSet step(nodes_.at(h).disk);
  const Identity patient = identity_of(wallet);
  // A wallet that has keys does not enrol as the code's newcomer.
  const Identity newcomer = apps_.contains(wallet) ? Identity{Role::patient, {"z" + std::to_string(model_.now)}, 1} : patient;
  const roles::KeepDeskCode code{SecretKey(rng_.bytes<32>()),           newcomer, identity_of(before), {"Passport"}, now() + hour,
                                 appointment(wallet, represented_until)};
  if (!roles::keep_desk_code(step, people().hospital(h), code, now())) return false;
  if (before == wallet) CHECK(roles::name_patient(step, {patient, name_of(wallet)}, now()).has_value());
  if (!use_desk_code(step, h, code.key, wallet, now(), rng_)) return false;
  const auto own = step.get_bytes(roles::representations.id, encode(patient));
  if (!link_wallet(step, h, wallet, now())) return false;
  if (bug_ == "readmit-without-withdrawal" && roles::has_representation_ended(step, code.patient, now()))
    step.put_bytes(roles::representations.id, encode(patient), own ? std::optional(SecretBytes(own->expose())) : std::nullopt);
  return write_link(h, wallet, step);
}

bool Network::replace_keys(Id h, Id before, Id wallet) {
  WriteSet step(nodes_.at(h).disk);
  return order_new_keys(step, h, before, wallet, now(), rng_) && link_wallet(step, h, wallet, now()) && write_link(h, wallet, step);
}

bool Network::link(Id h, Id wallet) {
  WriteSet step(nodes_.at(h).disk);
  return link_wallet(step, h, wallet, now()) && write_link(h, wallet, step);
}

bool Network::represent(Id h, Id wallet, std::optional<Hour> until, bool is_mistake) {
  WriteSet step(nodes_.at(h).disk);
  if (!roles::set_representative(step, people().hospital(h), {identity_of(wallet), appointment(wallet, until), is_mistake}, now()))
    return false;
  nodes_.at(h).disk.apply(step);
  return true;
}

bool Network::visit(Id h, Id wallet) {
  WriteSet step(nodes_.at(h).disk);
  const Identity &self = people().hospital(h), patient = identity_of(wallet);
  if (!pass_gate(step, h, row_of<roles::AskOwnEntry>, patient, now())) return false;
  for (const auto& [by, stated] : apps_.at(wallet)) {
    const Identity& signer = people().hospital(by);
    if (bug_ == "believe-any-signer" || roles::may_state_representation(step, self, signer, patient, admitters()))
      roles::adopt_representation(step, self, {signer, patient, stated});
  }
  if (const auto answer = step.get(roles::representations, patient)) apps_.at(wallet).insert_or_assign(h, *answer);
  nodes_.at(h).disk.apply(step);
  return true;
}

// SUP lists a revocation until the licence expires, and the console renews no licence meanwhile.
bool Network::dismiss(Id doctor) {
  if (is_revoked(doctor)) return false;
  nodes_.at(doctor).revoked_until = nodes_.at(doctor).licensed_until;
  return is_revoked(doctor);
}

bool Network::reinstate(Id doctor) { return now() < std::exchange(nodes_.at(doctor).revoked_until, Time()); }

bool Network::renew(Id doctor, Hour until) {
  if (is_revoked(doctor) || time_at(until) <= nodes_.at(doctor).licensed_until) return false;
  nodes_.at(doctor).licensed_until = time_at(until);
  return true;
}

void Network::publish() {
  for (Id h = 0; h < hospital_count; ++h) {
    WriteSet step(nodes_.at(h).disk);
    roles::UpdateDirectory update;
    update.doctors.items.push_back({people().doctor(h), nodes_.at(h).licensed_until});
    const roles::StaffOnSup on_sup{now(), [&](const Identity& /*doctor*/) { return is_revoked(h); }};
    CHECK(roles::update_directory(step, people().ppub, people().signing(h), update, now(), rng_, on_sup).has_value());
    nodes_.at(h).disk.apply(step);
  }
}

void Network::read_notices(Id h, Id sender, WriteSet& step) {
  const WriteSet theirs(nodes_.at(sender).disk);
  const Identity& from = people().hospital(sender);
  for (std::uint64_t& heard = nodes_.at(h).heard.at(sender);;) {
    const roles::RetirementNotices page = roles::notices_after(h == sender ? step : theirs, from, heard, admitters());
    if (std::exchange(heard, page.next) == page.next) return;
    for (const roles::RetirementNotice& one : page.notices.items) {
      roles::take_return(step, from, one.move, [](const Identity& /*keeper*/, const Identity& /*hospital*/) { return false; });
      roles::take_retirement(step, from, {one, one.admitted, one.move.successor}, admitters(), now());
    }
  }
}

void Network::exchange(Id h, Id sender) {
  WriteSet step(nodes_.at(h).disk);
  const roles::Directories answer = roles::newer_directories(WriteSet(nodes_.at(sender).disk), roles::held_directories(step));
  for (const roles::SignedDirectory& one : answer.newer.items) {
    Id signer = 0;
    while (people().hospital(signer) != one.directory.hospital) ++signer;
    CHECK(roles::take_directory(step, people().ppub, people().signing(signer).verification_key(), one).has_value());
  }
  read_notices(h, sender, step);
  nodes_.at(h).disk.apply(step);
}

void Network::give_newest_consent() {
  const Consent& consent = model_.consents.back();
  roles::ReceivedGrant received;
  received.received = now();
  received.content.titles.items.resize(1);
  received.content.grant.policy = policies_.emplace_back(Policy{rng_.bytes<16>(),
                                                                identity_of(consent.wallet),
                                                                people().doctor(consent.doctor),
                                                                people().hospital(consent.hospital),
                                                                {{RecordPlace{1, 1}}},
                                                                now(),
                                                                time_at(consent.until),
                                                                {"Treatment"}});
  WriteSet step(nodes_.at(consent.doctor).agent);
  agent::add_grant(step, received);
  nodes_.at(consent.doctor).agent.apply(step);
}

Checked<roles::CataloguePage> Network::list(Id consent, bool is_shown, const roles::CatalogueQuery& query) {
  const Id h = model_.consents[consent].hospital;
  WriteSet step(nodes_.at(h).disk);
  GrantRequest shown;
  shown.policy = policies_[consent];
  shown.licence.licence = licence_of(model_.consents[consent].doctor);
  if (!is_shown) TRY_VOID(roles::admit_grant(step, shown, nullptr, now()));
  std::size_t room = roles::most_catalogue_bytes;
  auto page = roles::answer_query(step, query, {people().hospital(h), shown.licence.licence, now()}, room);
  nodes_.at(h).disk.apply(step);
  if (bug_ == "never-resume" && !page && page.error() == Reject::representation_ended) return reject(Reject::grant_revoked);
  return page;
}

void Network::sync_agent(Id doctor, std::optional<Id> silent_hospital) {
  WriteSet step(nodes_.at(doctor).agent);
  for (Id c = 0; c < policies_.size(); ++c) {
    const agent::RightKey key = agent::key_of(policies_[c]);
    const Id h = model_.consents[c].hospital;
    const auto right = step.get(agent::reader_rights, key);
    if (!right || (!right->is_in_force(now()) && !right->may_resume(now()))) continue;
    if (const auto served = show_licence(h, doctor); !served || h == silent_hospital) {
      agent::note_failure(step, key, served ? std::nullopt : std::optional(Refusal::of(served.error())));
      continue;
    }
    // The first answer decides whether the consent is in force.
    const roles::CatalogueQuery query = agent::next_query(*right);
    auto page = list(c, right->listing.is_shown, query);
    std::ignore = agent::take_result(step, key, query, page ? roles::CatalogueResult(*std::move(page)) : Refusal::of(page.error()), now());
  }
  agent::prune(step, now());
  nodes_.at(doctor).agent.apply(step);
}

bool Network::agent_shows(Id consent) const {
  const auto right =
      WriteSet(nodes_.at(model_.consents[consent].doctor).agent).get(agent::reader_rights, agent::key_of(policies_[consent]));
  return right && right->is_in_force(now()) && !right->listing.refusal;
}

}  // namespace caduceus::sim::staff::rights
