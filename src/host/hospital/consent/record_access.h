// Checks a doctor's right to what he asks for of a patient's (docs/protocol.md §6, §7): his standing, which is read
// from SUP's state, and her consent or an emergency. REQUIRES: the functions that take a context are called on the
// loop.
#pragma once

#include "core/crypto/catalogue_grant.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/consent/rights.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "host/hospital/state/reader_view.h"
#include "host/hospital/state/record_context.h"

namespace caduceus {

// StandingOnSup is what SUP says of a doctor and of who licensed him.
struct StandingOnSup {
  VerificationKey key;
  VerificationKey issuer;
  bool is_revoked = false;
};
// Decrypts a doctor's request on a worker, and then calls `then` on the loop, or refuses the call.
void open_access(RecordContext& context, const RecordCall& call, SealedTo sealed, std::function<void(roles::AccessRequest)> then);
// Errors: Reject::account_unknown, request_licence.
[[nodiscard]] Checked<StandingOnSup> standing_of(RecordContext& context, const Identity& doctor, const Licence& licence);
// Errors: Reject::caller_other if the request is another doctor's; as standing_of().
[[nodiscard]] Checked<HospitalView> hospital_view(RecordContext& context, const Identity& caller, const Licence& licence);
[[nodiscard]] Checked<EmergencyView> emergency_view(RecordContext& context, const Identity& caller, const EmergencyRequest& request);

// Errors: Reject::sup_behind (a revocation may not be known here), licence_expired, doctor_revoked.
[[nodiscard]] Checked<void> check_still_licensed(RecordContext& context, const Licence& licence);
// Checks the same of an emergency that SUP committed at this time. Errors: also Reject::emergency_expired.
[[nodiscard]] Checked<void> check_still_in_time(RecordContext& context, const Licence& licence, Time committed);

// Says whether a link that a worker has used is still the patient's.
[[nodiscard]] bool is_present_link(RecordContext& context, const roles::Visit& link);

// Calls `then` on the loop with the keyslots that MED names for the patient.
void find_keyslots(RecordContext& context, const Identity& patient, std::function<void(std::vector<Bytes32>)> then);

// Tells the operator if this step, which is yet to be written, makes a doctor's emergency reads of the day alarming.
void warn_of_many_patients(RecordContext& context, const roles::WriteSet& step, const Identity& doctor);

// Names the turn that the requests under one tx_ur take.
[[nodiscard]] Bytes about_emergency(const TransactionHash& htxu);

// A doctor's request between its arrival and its answer: by the patient's consent (docs/protocol.md §6), or in an emergency by what SUP has
// committed (§7). Both go the same way, which record_answers.h leads:
//
//   worker: check()  →  loop: record() in a step  →  disk  →  persisted()  →  worker: answer(), or record_key() of what is streamed
class RecordAccess {
 public:
  // The context outlives it.
  explicit RecordAccess(RecordContext& context) : context_(context) {}
  virtual ~RecordAccess() = default;
  RecordAccess(const RecordAccess&) = delete;
  RecordAccess& operator=(const RecordAccess&) = delete;

  // Checks all of the request's right. Errors: those of AcceptedRequest::check() or AcceptedEmergency::check(), and record_erased,
  // record_unknown when none of the records is here.
  [[nodiscard]] virtual Checked<void> check(Rng& random) = 0;
  // Adds the use and its log entry to the step; a request that was answered before has neither. Errors: emergency_limit, grant_used_up.
  [[nodiscard]] virtual Checked<std::optional<roles::LogEntry>> record(roles::WriteSet& step, Time now) = 0;
  virtual void persisted() = 0;

  // Return T_a, and the key of the i-th record. REQUIRES: persisted().
  [[nodiscard]] virtual const G1& t_a() const = 0;
  [[nodiscard]] virtual Checked<SecretKey> record_key(std::size_t i) const = 0;
  // Returns the whole answer from bodies in the order of the records, null where a record is not here any more. REQUIRES: persisted().
  [[nodiscard]] virtual Checked<Answer> answer(std::span<const RecordBody* const> bodies) const {
    return seal_answer(t_a(), bodies, [this](std::size_t i) { return record_key(i); });
  }

  // Returns the records asked for, in their order; whoever finds that the bytes of one are gone marks it as erased.
  [[nodiscard]] virtual roles::RecordsAsked& records() = 0;

 protected:
  RecordContext& context_;
};

class ConsentedAccess final : public RecordAccess {
 public:
  // `licences` are those whose signatures were verified before; used on the loop only.
  ConsentedAccess(RecordContext& context, GrantRequest request, HospitalView view, std::shared_ptr<const roles::Visit> visit,
                  roles::VerifiedLicences& licences);

  // Spares check() the equation that are_consented() has found true for this request.
  void consent_was_verified() { view_.consent_is_verified = true; }
  [[nodiscard]] Checked<void> check(Rng& random) override;
  [[nodiscard]] Checked<std::optional<roles::LogEntry>> record(roles::WriteSet& step, Time now) override;
  void persisted() override { accepted_->persisted(); }
  [[nodiscard]] const G1& t_a() const override { return accepted_->t_a(); }
  [[nodiscard]] Checked<SecretKey> record_key(std::size_t i) const override {
    return accepted_->record_key(i, read_.records[i].second.factor);
  }
  [[nodiscard]] roles::RecordsAsked& records() override { return read_.records; }

 private:
  GrantRequest request_;
  HospitalView view_;
  std::shared_ptr<const roles::Visit> visit_;
  roles::VerifiedLicences& licences_;
  roles::SharingRead read_;
  std::optional<GrantTerms> terms_;
  std::vector<RecordCircumstances> circumstances_;
  Checked<void> coverage_;  // is told only to a holder of the grant (R22)
  std::optional<AcceptedRequest> accepted_;
  GrantMemory kept_;  // goes to the disk: what accepted_ asks to be remembered, masked
};

class EmergencyAccess final : public RecordAccess {
 public:
  // `read` is prepare_emergency()'s of the same request and view, with the keyslots that MED names.
  EmergencyAccess(RecordContext& context, EmergencyRequest request, EmergencyView view, roles::EmergencyRead read);

  [[nodiscard]] Checked<void> check(Rng& random) override;
  [[nodiscard]] Checked<std::optional<roles::LogEntry>> record(roles::WriteSet& step, Time now) override;
  void persisted() override { accepted_->persisted(); }
  [[nodiscard]] const G1& t_a() const override { return accepted_->t_a(); }
  [[nodiscard]] Checked<SecretKey> record_key(std::size_t i) const override { return accepted_->record_key(i); }
  // Returns the keyslot where that was asked for.
  [[nodiscard]] Checked<Answer> answer(std::span<const RecordBody* const> bodies) const override;
  [[nodiscard]] roles::RecordsAsked& records() override { return read_.records; }

 private:
  EmergencyRequest request_;
  EmergencyView view_;
  roles::EmergencyRead read_;
  std::optional<AcceptedEmergency> accepted_;
  EmergencyMemory kept_;  // goes to the disk: what accepted_ asks to be remembered, masked
};

class AuthorAccess final : public RecordAccess {
 public:
  AuthorAccess(RecordContext& context, roles::AuthorRequest request, HospitalView view);

  [[nodiscard]] Checked<void> check(Rng& random) override;
  [[nodiscard]] Checked<std::optional<roles::LogEntry>> record(roles::WriteSet& step, Time now) override;
  void persisted() override {}
  [[nodiscard]] const G1& t_a() const override { return keys_.t_a; }
  [[nodiscard]] Checked<SecretKey> record_key(std::size_t i) const override { return keys_.keys[i].copy(); }
  [[nodiscard]] roles::RecordsAsked& records() override { return records_.value(); }

 private:
  roles::AuthorRequest request_;
  HospitalView view_;
  Checked<roles::RecordsAsked> records_;
  roles::AuthorKeys keys_;
};

// Checks requests together while workers are busy (docs/protocol.md §6, R11): their consents take a third of the time, and
// their uses go to the disk in one write. A request waits here only as long as it would wait for a worker.
class ConsentBatches {
 public:
  struct Request {
    ConsentClaim claim;
    // Checks all of the request on a worker; its claim, too, unless that is verified.
    std::function<Checked<void>(bool is_claim_verified, Rng& random)> check;
    // Hears on the loop what check() found.
    std::function<void(const Checked<void>&)> then;
  };

  // REQUIRES: the context outlives it.
  explicit ConsentBatches(RecordContext& context) : context_(context) {}

  void add(Request request);

 private:
  // Limits what one forged request makes others check again, and how long one waits for the others.
  static constexpr std::size_t most_in_batch = 32;

  // Divides what waits among the workers.
  void check_waiting();
  void check(std::vector<Request> requests);

  RecordContext& context_;
  std::vector<Request> waiting_;
  bool is_gathering_ = false;
};

}  // namespace caduceus
