// Gives the hospital and the old doctor their past, by the functions of their roles. The hospital's node then sends the
// messages and analyses the records by itself, and the doctor's agent shows each grant.
#include "app/consortium/authority.h"
#include "bench/history/plan.h"
#include "bench/history/steps.h"
#include "bench/stopped_stores.h"
#include "client/doctor/session/doctor_session.h"
#include "core/clinical/merge/chart.h"
#include "core/clinical/read/topics.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/state/counts.h"

namespace caduceus::bench {
namespace {

class OldPeople {
 public:
  explicit OldPeople(const std::filesystem::path& network) : plan_(network) {}

  void write() {
    std::map<std::string, roles::Visit> linked;
    for (const nlohmann::json& one : plan_.at("records")) {
      if (!one.contains("wallet")) {
        add_granting_patient(one);
        continue;
      }
      const std::string wallet = one.at("wallet");
      if (!linked.contains(wallet)) linked.emplace(wallet, roles::active_visit_of(hospital_.step(), member(wallet).known.identity).value());
      add_record(linked.at(wallet), one);
    }
    hospital_.finish();
    must(doctor_->write(doctors_step_));
  }

 private:
  [[nodiscard]] MemberSecrets member(const std::string& name) const {
    return must(MemberFolder(plan_.path(name)).open(plan_.passphrase()));
  }

  [[nodiscard]] HospitalKeys keys_of_hospital() const {
    MemberSecrets secrets = member("h1");
    return hospital_keys(secrets);
  }

  // Leaves the rows of a record that a feed has sent, and that is published.
  void add_record(const roles::Visit& visit, const nlohmann::json& planned) {
    const PlannedRecord record = plan_.record(planned);
    const ByteView bytes = record.bytes.expose();
    const RecordId body = rng_.bytes<32>();
    const std::string title = planned.at("title");
    const roles::UploadedRecord upload{body, hospital_.add_body(body, record.salt, bytes), bytes.size(), record_digest(bytes)};
    const RecordGroup& group = record.bundle.groups.items.front();
    roles::IncomingRecord incoming{upload, group.records.items.front().written, {title}, {"application/fhir+json"}};
    for (const std::string& keyword : clinical::keywords_of(clinical::record_entries(as_text(bytes), Language::english, 0).entries))
      incoming.note.keywords.items.push_back({keyword});
    roles::WriteSet& step = hospital_.step();
    const Identity& patient = visit.card.patient.identity;
    roles::store_batch(step, {patient, group.doctor, plan_.hospital()}, {&incoming, 1},
                       roles::new_factors(visit.agreement.factors(), roles::next_batch(step, patient), 1));

    const std::vector<TransactionHash> hashes = record_hashes(record.bundle);
    roles::HeldRecord held = step.get(roles::held_records, hashes.front()).value();
    held.proof.value = encode(roles::InBundle{head_of(record.bundle), MerkleTree(hashes).prove(0)});
    step.put(roles::held_records, hashes.front(), held);
    roles::count(step, [](roles::HospitalCounts& counts) { --counts.unpublished; });
  }

  // The patient has real keys and a real link, and neither a wallet nor an account on SUP.
  void add_granting_patient(const nlohmann::json& planned) {
    const SystemParameters& parameters = plan_.genesis().authority.parameters;
    const G1& ppub = parameters.signing;
    const Identity patient{Role::patient, {to_hex(rng_.bytes<10>())}, 1};
    const PendingRegistration pending = begin_registration(ppub, patient, rng_);
    const IdentityKeys keys =
        accept_keys(parameters, pending, issue_keys(issuer_.master, parameters, pending.request, rng_).value()).value();
    const roles::Card card = roles::make_card(ppub, keys.signing, SealingKey::random(patient, rng_), plan_.hospital(), rng_);
    Initiator link = Initiator::begin(card.patient, keys_.keys.signing.verification_key(), rng_).value();
    roles::Visit visit{card, Responder::answer(ppub, keys_.keys, card.patient, link.hello(), rng_).value()};
    const Confirm confirm = link.receive(ppub, keys, visit.agreement.reply(), rng_).value();
    CHECK(link.receive(visit.agreement.receive(ppub, confirm).value()));
    hospital_.step().put(roles::visits, patient, visit);
    add_record(visit, planned);
    give_following_grant(card, link);
  }

  void give_following_grant(const roles::Card& card, const Initiator& link) {
    const Identity &patient = card.patient.identity, &hospital = plan_.hospital();
    const Time now = doctor_->now(), end = now + (365ULL * 86'400'000);
    const RecordPlace place{1, 1};
    GrantTerms terms;
    terms.chosen.items.push_back(place);
    terms.topics = clinical::all_topics;
    terms = seal_terms(std::move(terms), {place, {}}, link.keys(), rng_).value();
    const Policy policy = catalogue_policy({{}, patient, doctor_->self().identity(), hospital, {}, now, end, {"treatment"}, 1}, terms);
    const std::vector<Secret<Scalar>> factors = roles::new_factors(link.factors(), 1, 1);
    roles::CatalogueGrantContent content{rng_.bytes<16>(), rng_.bytes<16>()};
    content.hospitals.items.push_back(hospital);
    content.grant = make_catalogue_grant(policy, terms, link, std::array{factors.data()}).value();
    const roles::GrantQuestion question{content.question, hospital, policy.purpose, {}, 1, end};
    doctors_step_.put(roles::doctor_patients, patient, card);
    doctors_step_.put(roles::doctor_questions, question.id, {patient, question, now, roles::AnswerState::granted, {}});
    CHECK(roles::keep_grant(doctors_step_, std::move(content), now));
  }

  HistoryPlan plan_;
  SeededRng rng_{7};
  AuthoritySecrets issuer_ = must(AuthorityFolder(plan_.path("issuer")).open(plan_.passphrase()));
  HospitalKeys keys_ = keys_of_hospital();
  StoppedHospital hospital_{HospitalFolder(plan_.path("h1")), keys_of_hospital()};
  std::unique_ptr<DoctorSession> doctor_ = must(DoctorSession::open(plan_.path(plan_.at("doctor")), plan_.passphrase(), Language::english));
  roles::WriteSet doctors_step_ = doctor_->step();
};

}  // namespace

void write_old_people(const std::filesystem::path& network) { OldPeople(network).write(); }

}  // namespace caduceus::bench
