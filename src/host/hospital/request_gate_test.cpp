// Sends every request to a hospital as every kind of sender, and compares the verdicts with the request's row. Its bytes and
// verdicts are also compared with those that test/requests has recorded.
#include <fstream>
#include <set>
#include <sstream>

#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/patients/invitations.h"
#include "core/roles/hospital/patients/paper_entries.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/node/journal_world.h"
#include "test/paths.h"
#include "test/request_examples.h"

namespace caduceus::request_gate_test {
namespace {

using namespace roles;  // NOLINT(google-build-using-namespace)

// Returns the words of each line of a file in test/requests, by the line's first word.
std::map<std::string, std::vector<std::string>> recorded(const std::string& file) {
  std::map<std::string, std::vector<std::string>> lines;
  std::ifstream in(checkout_path("test/requests/" + file));
  for (std::string line, name; std::getline(in, line);) {
    std::istringstream words(line);
    if (words >> name && name != "#") lines[name] = {std::istream_iterator<std::string>(words), {}};
  }
  return lines;
}

TEST(released_requests, keep_their_bytes) {
  auto left = recorded("bytes.txt");
  for (const RequestExample& one : request_examples()) {
    const Bytes bytes = encode(one.request);
    const std::vector<std::string> found{to_hex(ByteView(bytes).first(std::min<std::size_t>(bytes.size(), 6))),
                                         std::to_string(bytes.size()), to_hex(sha256(bytes)).substr(0, 16)};
    const auto line = left.extract(one.name);
    EXPECT_TRUE(line && line.mapped() == found)
        << "Its line would be: " << one.name << ' ' << found[0] << ' ' << found[1] << ' ' << found[2];
  }
  EXPECT_TRUE(left.empty());
}

class RequestGateTest : public journal_test::JournalledWorld {
 protected:
  // Sends all requests, and compares the verdicts with a column of verdicts.txt.
  void expect_verdicts(const std::string& column, const Identity& sender, bool is_together = false) {
    const auto lines = recorded("verdicts.txt");
    const std::vector<RequestExample> all = request_examples({sender, hospital().identity()}),
                                      swapped = request_examples({hospital().identity(), sender});
    std::vector<RecordResponse> responses = is_together ? ask_together(sender, all) : std::vector<RecordResponse>(all.size());
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (!is_together) responses[i] = ask(sender, all[i].request);
      // A handler also refuses a request that names other parties, so both orders of the names are tried.
      if (!is_together && reason(responses[i]) == name_of(Reject::caller_other)) responses[i] = ask(sender, swapped[i].request);
      if (!is_for_kind_of(*all[i].row, sender, hospital().identity())) {
        EXPECT_EQ(reason(responses[i]), name_of(Reject::caller_other)) << all[i].name << ", " << column;
      }
      if (!lines.contains(all[i].name)) continue;
      const auto& columns = lines.at("request");
      const auto place = static_cast<std::size_t>(std::ranges::find(columns, column) - columns.begin());
      EXPECT_EQ(letter_for(responses[i]), lines.at(all[i].name).at(place)) << all[i].name << ", " << column << ": " << reason(responses[i]);
    }
  }
  void expect_verdicts_of_all(const std::string& condition, bool is_together = false) {
    expect_verdicts(condition + "a", hospital().identity(), is_together);
    expect_verdicts(condition + "d", doctor().identity(), is_together);
    expect_verdicts(condition + "p", patient(), is_together);
  }
  void change_state(const std::function<void(WriteSet&)>& how) {
    stop();
    change_tables(how);
    start();
  }
  // Gives the hospital a copy of the guest's employer's directory.
  void list_guest_until(Time end) {
    const SigningKey& employer = world().hospital(1).keys.signing;
    const Directory directory{employer.identity, NodeClock::wall(), {}, {{{guest().identity(), end}}}};
    const SignedDirectory listed = sign_directory(ppub(), employer, directory, world().rng);
    change_state([&](WriteSet& step) { EXPECT_TRUE(take_directory(step, ppub(), employer.verification_key(), listed)); });
  }
  // Returns what the hospital's own directory says about a doctor.
  std::optional<Time> listed_until(const Identity& doctor) {
    for (const SignedDirectory& one : answer_to(hospital().identity(), AskDirectories{}).newer.items) {
      const auto& doctors = one.directory.doctors.items;
      if (const auto found = std::ranges::find(doctors, doctor, &ListedDoctor::doctor); found != doctors.end())
        return found->licensed_until;
    }
    return std::nullopt;
  }
  // Returns the requests that are served to a doctor, of whom no example shows a valid licence.
  std::set<std::string> served_to(const Identity& doctor) {
    std::set<std::string> served;
    for (const RequestExample& one : request_examples({doctor, hospital().identity()})) {
      if (refusal(doctor, one.request).empty()) served.emplace(one.name);
    }
    return served;
  }

 private:
  static std::string letter_for(const RecordResponse& response) {
    const std::map<std::string, std::string> letters{{"", "+"},
                                                     {name_of(Reject::caller_other), "."},
                                                     {name_of(Reject::visit_unknown), "L"},
                                                     {name_of(Reject::doctor_revoked), "D"},
                                                     {name_of(Reject::invitation_cancelled), "I"},
                                                     {name_of(Reject::representation_ended), "F"},
                                                     {name_of(Reject::name_replaced), "R"},
                                                     {name_of(Reject::patient_on_paper), "P"},
                                                     {name_of(Reject::sup_behind), "W"},
                                                     {name_of(Reject::hospital_busy), "B"}};
    const auto found = letters.find(reason(response));
    return found != letters.end() ? found->second : "c";
  }
  // Lets the requests wait side by side.
  std::vector<RecordResponse> ask_together(const Identity& sender, const std::vector<RequestExample>& all) {
    Client& client = client_of(sender);
    for (std::size_t i = 0; i < all.size(); ++i)
      EXPECT_TRUE(client.send(*frame_of(Channel::request, NumberedRequest{i, all[i].request}), patience));
    std::vector<RecordResponse> responses(all.size());
    for (std::size_t i = 0; i < all.size(); ++i) {
      const auto answer = decode<NumberedResponse>(ByteView(client.receive(patience).value().value()).subspan(1)).value();
      responses.at(answer.number) = answer.response;
    }
    return responses;
  }
};

TEST_F(RequestGateTest, EachKindOfSenderGetsItsRecordedVerdicts) {
  expect_verdicts("m", {Role::miner, {"m1"}, 1});
  expect_verdicts("h", world().hospital(1).identity());
  expect_verdicts("g", guest().identity());
  expect_verdicts("u", patient());
  visit();
  expect_verdicts_of_all("");
}

TEST_F(RequestGateTest, EachStateOfADoctorGetsItsRecordedVerdicts) {
  const Time now = NodeClock::wall();
  commit(world().revocation(doctor(), RevocationAction::add, now + hour, now));
  expect_verdicts("dD", doctor().identity());
  change_state([&](WriteSet& step) { apply_cancellation(step, {guest().identity(), now}); });
  expect_verdicts("dI", guest().identity());
}

TEST_F(RequestGateTest, ALapsedDoctorGetsOnlyRenewals) {
  // AskNetwork passes the gate too, but its example is refused for its content.
  const std::set<std::string> for_renewals{"AskDirectories", "AskRenewals", "EndpointsQuestion"};
  const Identity lee = doctor().identity();
  const Time now = NodeClock::wall();
  licence_ends_[lee] = now;
  list_guest_until(now);
  for (const Identity& lapsed : {lee, guest().identity()}) {
    EXPECT_EQ(served_to(lapsed), for_renewals);
    EXPECT_EQ(refusal(lapsed, AskLostPeriods{}), name_of(Reject::licence_expired));
  }
  EXPECT_EQ(refusal(lee, AskLinked{patient()}), name_of(Reject::licence_expired));
  get<Done>(hospital().identity(), UpdateDirectory{{}, {{{lee, now + hour}}}});
  EXPECT_EQ(refusal(lee, AskLinked{patient()}), "");
}

TEST_F(RequestGateTest, ADismissalOutlastsItsRevocation) {
  const Identity lee = doctor().identity();
  const Time now = NodeClock::wall();
  get<Done>(hospital().identity(), UpdateDirectory{{}, {{{lee, now + hour}}}});
  commit(world().revocation(doctor(), RevocationAction::add, now + hour, now));
  EXPECT_EQ(listed_until(lee), Time());
  commit(world().revocation(doctor(), RevocationAction::take_off, now + hour, now + 1));
  EXPECT_EQ(refusal(lee, AskLinked{patient()}), "") << "the node needs no update from the console";

  commit(world().revocation(doctor(), RevocationAction::add, now + hour, now + 2));
  EXPECT_EQ(listed_until(lee), Time());
  // An hour later, the licence has ended and SUP has dropped the revocation.
  licence_ends_[lee] = now;
  restart();
  commit(world().revocation(doctor(), RevocationAction::take_off, now + hour, now + 3));
  get<Done>(hospital().identity(), UpdateDirectory{{}, {{{lee, now}}}});
  EXPECT_EQ(refusal(lee, AskLinked{patient()}), name_of(Reject::doctor_revoked));
  EXPECT_EQ(listed_until(lee), Time());
}

TEST_F(RequestGateTest, AnOldDirectoryRefusesNoEmergency) {
  const Identity lee = doctor().identity();
  visit();
  deliver({text(1)});
  licence_ends_[lee] = NodeClock::wall();
  list_guest_until(Time());
  EXPECT_EQ(refusal(guest().identity(), AskLostPeriods{}), name_of(Reject::doctor_revoked));
  EXPECT_EQ(refusal(guest().identity(), sealed(request(grant(policy({{1, 1}}), 1), {{1, 1}}).request())), "");
  const EmergencyTerms terms{EmergencyKind::open, lee, hospital().identity(), world().rng.bytes<32>(), {}, 3, NodeClock::wall()};
  EXPECT_EQ(refusal(lee, BeginBacking{terms, {}, licence(doctor())}), "");
  const std::set<std::string> steps{"AskSlot",      "LookUp",     "CompleteBacking", "BringSlot", "BeginComparison", "FinishComparison",
                                    "AskCatalogue", "AskRecords", "AskPart",         "AskMarks",  "AskExcerpt"};
  for (const RequestExample& one : request_examples({guest().identity(), hospital().identity()})) {
    if (!steps.contains(one.name)) continue;
    EXPECT_NE(refusal(guest().identity(), one.request), name_of(Reject::doctor_revoked)) << one.name;
  }
}

TEST_F(RequestGateTest, ACancelledInvitationLeavesNoDoctor) {
  const Identity newcomer{Role::doctor, {"dr-new"}, 1};
  const Time end = NodeClock::wall() + hour;
  answer_to(hospital().identity(), PendingInvitation{newcomer, end});
  get<Done>(hospital().identity(), UpdateDirectory{{}, {{{newcomer, end}}}});
  EXPECT_EQ(listed_until(newcomer), end);
  answer_to(hospital().identity(), CancelInvitation{{}, newcomer});
  EXPECT_FALSE(listed_until(newcomer).has_value());
}

TEST_F(RequestGateTest, EachStateOfAPatientGetsItsRecordedVerdicts) {
  const Identity successor{Role::patient, {"0b"}, 1};
  visit();
  for (const bool is_of_age : {false, true}) {
    change_state([&](WriteSet& step) { step.put(representations, patient(), {hospital().identity(), Time(1), {}, Time(2), is_of_age}); });
    expect_verdicts(is_of_age ? "pA" : "pF", patient());
  }
  change_state([&](WriteSet& step) {
    step.erase(representations, patient());
    step.put(retirements, patient(), {successor, patient(), true});
  });
  expect_verdicts("pO", patient());
  change_state([&](WriteSet& step) { step.put(replaced_patients, patient(), successor); });
  expect_verdicts("pR", patient());
  change_state([&](WriteSet& step) { set_paper_state(step, patient(), PaperState::has_card); });
  expect_verdicts("pP", patient());
}

TEST_F(RequestGateTest, AFullDiskGivesItsRecordedVerdicts) {
  visit();
  checkpoint_ = "/proc/checkpoint";  // This file system has no free space.
  restart();
  expect_verdicts_of_all("S");
}

TEST_F(RequestGateTest, AnOutageOfTheJournalGivesItsRecordedVerdicts) {
  visit();
  // The first request about record numbers writes a secret, and so would depend on the journal.
  const std::vector<RequestExample> all = request_examples();
  EXPECT_EQ(refusal(hospital().identity(), std::ranges::find(all, "MatchPeople", &RequestExample::name)->request), "");
  lose_both();
  expect_verdicts_of_all("U");
  regain_sup();
  expect_verdicts_of_all("J");
}

TEST_F(RequestGateTest, AnUnfinishedRestoreGivesItsRecordedVerdicts) {
  visit();
  sup_is_late_ = hour;
  change_state([](WriteSet& step) { set_restored(step, true); });
  expect_verdicts_of_all("W", true);
}

}  // namespace
}  // namespace caduceus::request_gate_test
