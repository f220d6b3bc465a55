#include "host/hospital/consent/catalogues.h"

#include "core/roles/hospital/consent/authorship.h"
#include "core/roles/hospital/consent/catalogues.h"
#include "core/roles/hospital/consent/team_grants.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/records/feeds.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/restore/progress.h"
#include "core/roles/hospital/state/bars.h"
#include "host/hospital/consent/record_access.h"

namespace caduceus {

// Carries one request from its opening to its answer.
class RecordCatalogues::Listing : public std::enable_shared_from_this<Listing> {
 public:
  Listing(RecordCatalogues& service, RecordCall call, roles::CatalogueRequest request, HospitalView view)
      : service_(service), context_(service.context_), call_(std::move(call)), request_(std::move(request)), view_(std::move(view)) {
    view_.licence_is_verified = service_.licences_.contains(view_.licence_issuer, request_.licence);
    answer_.time = view_.now;
  }

  // Reads what the verification of each shown right needs.
  void gather() {
    while (queries_.size() < request_.queries.items.size()) {
      const roles::CatalogueQuery& asked = request_.queries.items[queries_.size()];
      Query& query = queries_.emplace_back(Query{&asked});
      room_ -= roles::least_query_room;
      if (const auto* const grant = query.shown<roles::GrantRight>()) query.link = link_of(grant->request.policy.patient);
      const auto* const emergency = query.shown<roles::EmergencyRight>();
      if (emergency == nullptr) continue;
      query.seen = emergency_view(context_, call_.caller, emergency->request);
      if (!query.seen) return context_.refuse(call_, query.seen.error());
      if (emergency->handover) query.original = context_.chains().sup().emergency_request(emergency->handover->original);
      query.link = link_of(emergency->request.scope.patient);
      if (!query.link) continue;
      return find_keyslots(context_, emergency->request.scope.patient, [self = shared_from_this()](std::vector<Bytes32> slots) {
        self->queries_.back().slots = std::move(slots);
        self->gather();
      });
    }
    context_.work([self = shared_from_this()](RecordContext::Worker& /*own*/) { return self->verify_all(); },
                  [self = shared_from_this()](const Checked<void>& verified) {
                    return verified ? self->admit_all() : self->context_.refuse(self->call_, verified.error());
                  });
  }

 private:
  using Link = std::shared_ptr<const roles::Visit>;  // null for a patient who is not linked

  struct Query {
    const roles::CatalogueQuery* asked = nullptr;
    Link link{};
    std::optional<roles::OpenTerms> terms{};
    Checked<EmergencyView> seen{};
    std::optional<CommittedEmergency> original{};
    std::vector<Bytes32> slots{};
    roles::VerifiedEmergency emergency{};
    bool is_endorsed_without_link = false;  // a valid unlock request of one of this hospital's doctors
    Checked<void> admitted{};
    Identity patient{};
    bool is_emergency = false;
    bool is_overdue = false;  // An emergency gets its page with a gap, rather than none.
    Checked<roles::CataloguePage> page{};

    template <class Right>
    [[nodiscard]] const Right* shown() const {
      return asked->shown ? std::get_if<Right>(&*asked->shown) : nullptr;
    }
  };

  static constexpr std::chrono::milliseconds emergency_patience{2000};

  [[nodiscard]] Link link_of(const Identity& patient) const { return context_.visit_of(patient).value_or(nullptr); }

  Checked<void> verify_all() {
    TRY_VOID(roles::verify(context_.ppub(), context_.self(), request_, view_));
    view_.licence_is_verified = true;
    for (Query& query : queries_) query.admitted = verify_shown(query);
    return {};
  }

  Checked<void> verify_shown(Query& query) const {
    const Responder* const link = query.link ? &query.link->agreement : nullptr;
    if (const auto* const grant = query.shown<roles::GrantRight>()) {
      TRY_VOID(verify_shown_grant(context_.ppub(), context_.self(), link, grant->request, grant->terms ? &*grant->terms : nullptr, view_));
      if (!grant->terms) return {};
      TRY(query.terms, roles::open_terms(grant->request.policy, *grant->terms, query.link->agreement.keys()));
    } else if (const auto* const emergency = query.shown<roles::EmergencyRight>()) {
      if (link == nullptr && emergency->request.licence.licence.hospital == context_.self()) {
        TRY_VOID(roles::verify_emergency_request(context_.ppub(), context_.self(), *emergency, *query.seen, query.original));
        query.is_endorsed_without_link = true;
        return reject(Reject::emergency_marks);
      }
      TRY(query.emergency, roles::verify_emergency_right(context_.ppub(), context_.self(), *emergency, *query.seen, query.original,
                                                         link != nullptr ? &link->factors() : nullptr, query.slots));
    }
    return {};
  }

  Checked<void> admit(roles::WriteSet& step, const Query& query) const {
    const auto* const grant = query.shown<roles::GrantRight>();
    if (query.is_endorsed_without_link) roles::log_unlock(step, query.shown<roles::EmergencyRight>()->request, context_.now());
    if (!query.admitted) {
      // A grant does not verify once its link is replaced, yet its reader has to learn that it has ended.
      const bool has_ended = grant != nullptr && query.admitted.error() == Reject::grant_forged &&
                             roles::is_revoked(step, {grant->request.policy.patient, policy_hash(grant->request.policy)});
      return reject(has_ended ? Reject::grant_revoked : query.admitted.error());
    }
    if (query.link && !is_present_link(context_, *query.link)) return reject(Reject::hospital_busy);
    if (grant != nullptr) return roles::admit_grant(step, grant->request, query.terms ? &*query.terms : nullptr, context_.now());
    if (const auto* const emergency = query.shown<roles::EmergencyRight>()) {
      TRY_VOID(roles::check_bars(step, emergency->request.scope.patient, query.emergency.unlocked_by,
                                 roles::emergency_began(query.emergency.until), emergency->handover));
      roles::admit_emergency(step, *emergency, query.emergency, context_.now());
    } else if (const auto* const author = query.shown<roles::AuthorRight>()) {
      TRY_VOID(roles::check_author(step, context_.self(), request_.licence.licence));
      roles::admit_author(step, author->patient, request_.licence.licence, context_.now());
    }
    return {};
  }

  void admit_all() {
    service_.licences_.add(view_.licence_issuer, request_.licence, view_.now);
    roles::WriteSet step = context_.step();
    for (Query& query : queries_) {
      query.admitted = admit(step, query);
      const auto right = query.admitted ? roles::right_in_force(step, query.asked->right, reader_view(context_, request_.licence.licence))
                                        : reject(query.admitted.error());
      if (!right) {
        query.page = reject(right.error());
        continue;
      }
      query.patient = right->patient;
      query.is_emergency = std::holds_alternative<roles::KnownEmergency>(right->basis);
      query.is_emergency ? unanswered_.push_front(&query) : unanswered_.push_back(&query);
      if (query.is_emergency) patience_ = emergency_patience;
    }
    if (request_.wants_stamps) unstamped_ = roles::rights_of_reader(step, request_.reader(), roles::CatalogueAnswer::most_stamps);
    answer_.condition = {!context_.journal().outlives_disk(), roles::feed_silence(step, context_.now())};
    if (auto lost = roles::lost_periods_of(step); !lost.items.empty()) answer_.lost_periods.value = std::move(lost);
    room_ -= (unstamped_.size() * sizeof(roles::CatalogueStamp)) + encode(answer_.lost_periods).size();
    save(step);
    answer_next();
  }

  void save(const roles::WriteSet& step) {
    if (!step.writes().empty()) context_.write(step, [letters = &service_.letters_] { letters->send_soon(); });
  }

  void answer_next() {
    while (!unanswered_.empty()) {
      Query& query = *unanswered_.front();
      roles::WriteSet step = context_.step();
      query.page = roles::answer_query(step, *query.asked, reader_view(context_, request_.licence.licence), room_,
                                       query.is_overdue || is_caught_up(query.patient));
      if (!query.page && query.page.error() == Reject::hospital_busy) return await_analysis(query.patient, patience_);
      unanswered_.pop_front();
      save(step);
      // Bringing a catalogue up to date takes a turn of the loop.
      if (!step.writes().empty()) return context_.after({}, [self = shared_from_this()] { self->answer_next(); });
    }
    stamp_next();
  }

  void stamp_next() {
    constexpr std::size_t rights_in_a_turn = 256;
    const roles::ReaderView view = reader_view(context_, request_.licence.licence);
    roles::WriteSet step = context_.step();
    for (std::size_t n = 0; n < rights_in_a_turn && !unstamped_.empty() && step.writes().empty(); ++n) {
      const auto stamp = service_.stamps_.stamp_of(step, unstamped_.back(), view);
      // A missing stamp would tell of a withheld record, so it waits, but briefly: the reader's emergencies queue behind it.
      if (!stamp && stamp.error() == Reject::hospital_busy && time_left(emergency_patience).count() > 0)
        return await_analysis(unstamped_.back().first, emergency_patience);
      if (stamp) answer_.stamps.items.push_back(*stamp);
      unstamped_.pop_back();
    }
    save(step);
    // A right without a stamp only gets a query.
    if (!unstamped_.empty() && time_left(RecordAnalyses::patience).count() > 0)
      return context_.after({}, [self = shared_from_this()] { self->stamp_next(); });
    std::ranges::sort(answer_.stamps.items);
    context_.write(context_.step(), [self = shared_from_this()] { self->seal(); });
  }

  // The first analysis may have begun before the request came. Waiting for more than two would last as long as a feed runs.
  [[nodiscard]] bool is_caught_up(const Identity& patient) const { return analysed_.count(patient) >= 2; }

  [[nodiscard]] std::chrono::milliseconds time_left(std::chrono::milliseconds patience) const {
    return patience - std::min(std::chrono::milliseconds(distance(context_.now(), answer_.time)), patience);
  }

  void await_analysis(const Identity& patient, std::chrono::milliseconds patience) {
    service_.analyses_.run(patient, time_left(patience), [self = shared_from_this(), patient](bool has_succeeded) {
      if (has_succeeded) self->analysed_.insert(patient);
      if (!has_succeeded) self->stop_waiting();
      self->answer_next();
    });
  }

  void stop_waiting() {
    if (unanswered_.empty()) return unstamped_.pop_back();
    Query& query = *unanswered_.front();
    if (!query.is_emergency || std::exchange(query.is_overdue, true)) unanswered_.pop_front();
  }

  // The request may have waited, so every right is checked again.
  void seal() {
    if (const auto still = check_still_licensed(context_, request_.licence.licence); !still) return context_.refuse(call_, still.error());
    for (Query& query : queries_) {
      const auto right = query.page
                             ? roles::right_in_force(context_.step(), query.asked->right, reader_view(context_, request_.licence.licence))
                             : reject(query.page.error());
      answer_.results.items.push_back(right ? roles::CatalogueResult(*std::move(query.page)) : Refusal::of(right.error()));
    }
    context_.work(
        [this, self = shared_from_this()](RecordContext::Worker& own) {
          return roles::seal_catalogue_answer(context_.ppub(), context_.keys().keys.signing, request_, self->answer_, own.random);
        },
        [self = shared_from_this()](SealedTo sealed) { self->context_.answer(self->call_, roles::CatalogueReply{std::move(sealed)}); });
  }

  RecordCatalogues& service_;
  RecordContext& context_;
  RecordCall call_;
  roles::CatalogueRequest request_;
  HospitalView view_;
  std::vector<Query> queries_;
  std::deque<Query*> unanswered_;  // emergencies first
  std::vector<roles::PatientRight> unstamped_;
  std::multiset<Identity> analysed_;
  std::size_t room_ = roles::most_catalogue_bytes;
  std::chrono::milliseconds patience_ = RecordAnalyses::patience;
  roles::CatalogueAnswer answer_;
};

void RecordCatalogues::on(const RecordCall& call, roles::AskCatalogue ask) {
  context_.work([this, sealed = std::move(ask.request)](
                    RecordContext::Worker& /*own*/) { return roles::open_catalogue_request(context_.keys().sealing, sealed); },
                [this, call](Checked<roles::CatalogueRequest> request) {
                  auto view = request ? hospital_view(context_, call.caller, request->licence.licence) : reject(request.error());
                  if (!view) return context_.refuse(call, view.error());
                  std::make_shared<Listing>(*this, call, *std::move(request), *std::move(view))->gather();
                });
}

void RecordCatalogues::start() {
  context_.after(std::chrono::seconds(2), [this] {
    constexpr std::size_t files_at_once = 64;
    start();
    // A restored node does not know yet what has ended.
    if (!endings_.are_applied()) return;
    roles::WriteSet step = context_.step();
    next_right_ = roles::sweep_catalogues(step, next_right_, context_.now());
    next_team_ = roles::sweep_team_grants(step, next_team_, context_.now());
    next_names_ = roles::sweep_hidden_names(step, next_names_, context_.now());
    next_bars_ = roles::sweep_bars(step, next_bars_, context_.now());
    roles::release_due_holds(step, std::min(context_.now(), context_.chains().heights().sup_time));
    if (!step.writes().empty()) context_.write(step, [] {});
    for (const auto& row :
         roles::read_page(context_.step(), roles::changed_files, {}, std::exchange(next_file_, {}), next_file_, files_at_once))
      context_.after({}, [this, patient = row.first] { tend(patient); });
  });
}

void RecordCatalogues::tend(const Identity& patient) {
  roles::WriteSet step = context_.step();
  const roles::OutlineState outline = roles::extend_outline(step, patient);
  if (outline == roles::OutlineState::growing) return context_.write(step, [this, patient] { tend(patient); });
  const bool is_analysed =
      outline == roles::OutlineState::complete && roles::prompt_readers(step, context_.self(), patient, context_.now());
  step.erase(roles::changed_files, patient);
  context_.write(step, [this] { letters_.send_soon(); });
  // A finished analysis marks the file as changed again.
  if (!is_analysed) analyses_.run_in_background(patient, [](bool /*has_succeeded*/) {});
}

}  // namespace caduceus
