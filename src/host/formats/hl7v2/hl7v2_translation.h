// The state that the translators of one patient's segments share. Only the HL7 v2 reader includes this header.
#pragma once

#include <map>
#include <set>
#include <span>

#include "host/formats/hl7v2/hl7v2_types.h"

namespace caduceus::formats::v2 {

using Segments = std::span<const Segment>;

// Returns the first segment of this name, or one whose fields are all empty.
[[nodiscard]] const Segment& first_named(Segments segments, std::string_view name);
// Says whether a segment only adds to the one before it, as a note does.
[[nodiscard]] bool is_annex(const Segment& segment);

// The visit or stay that a message belongs to. All parts are empty without one.
struct Visit {
  Json reference{};
  std::string number{}, kind{};
};

struct Translation {
  // REQUIRES: the message outlives this.
  explicit Translation(const Message& message);

  const std::string type, event, sender;
  const std::string zone;  // of MSH-7, which is the default for the whole message
  const KnownZones* zones;
  const std::string sent;
  const Segment* pid = nullptr;
  Visit visit;
  Derived derived;
  clinical::Texts titles;
  std::map<std::string, std::size_t> results_by_key;
  std::map<std::string, std::string> values_by_key;  // the latest result in words under each OBX-3 and OBX-4
  std::set<const Segment*> annotated;  // segments whose notes were taken

  [[nodiscard]] std::string time(const Field& field) const { return date_time(field, zone, *zones); }
  [[nodiscard]] std::string facility() const { return sender.substr(sender.rfind('@') + 1); }
  // Returns one half of "English/Chinese". A stored text is in the language of the patient's name, and not in the reader's.
  [[nodiscard]] std::string in_own_language(std::string_view both) const;
  // Adds the resource that a segment states. REQUIRES: `pid` is set, and the segment is of the message.
  Json add(const Segment& segment, Json resource) { return derived.add(std::move(resource), &segment - pid); }
  // Returns the system of the sender's own codes. Codes without a system count within one hospital.
  [[nodiscard]] std::string local_system() const;
  // Returns the identifiers of a resource that the sender knows by this key. An empty key gives none.
  [[nodiscard]] Json identifiers(const std::string& key, const std::string& issuer = {}) const;
  // Does the same for an EI, whose number counts only with its namespace. `otherwise` is the key if it has no number.
  [[nodiscard]] Json identifiers(const Field& number, const std::string& otherwise) const;
  // Says whether an EI names no issuer, or the sending application.
  [[nodiscard]] bool is_own(const Field& number) const;
  // Returns the namespace of an EI; empty if it is the sender's own.
  [[nodiscard]] std::string other_issuer(const Field& number) const;
  // Makes a resource a version of all others with this key, whatever their times and wordings.
  void give_address(Json& resource, const std::string& key, const std::string& issuer) const;
  // Returns the text of the NTE segments that follow the first segment, once. Notes that nobody takes become narrative.
  [[nodiscard]] std::string take_notes(Segments from);
  // Adds to the title. The first date that is given stays.
  void head(const std::string& title, const std::string& date);
  void leave_unread(Unread::Topic topic, const Segment& segment);
};

// Returns the namespace of an EI.
[[nodiscard]] std::string issuer_of(const Field& number);
// Returns a URI for a namespace; empty for an empty one.
[[nodiscard]] std::string issuer_uri(const std::string& issuer);
// Returns an Identifier that counts within one hospital, and only with this issuer.
[[nodiscard]] Json issued_identifier(const std::string& value, const std::string& issuer);

// Returns the status of the MedicationRequest that an ORC describes.
[[nodiscard]] std::string prescription_status(const Segment& orc);

// Translates PV1 and PV2, and sets Translation::visit.
void translate_visit(Translation& to, Segments all);
// Translates the first segment if it is an allergy, a diagnosis, a problem or a procedure.
void translate_finding(Translation& to, Segments from);
// Translate one order: the segments from an ORC, or from an OBR or RX segment without one, to the next.
void translate_medicines(Translation& to, Segments order);
void translate_results(Translation& to, Segments order, const Segment& spm);
// Translates a TXA and the segments after it.
void translate_document(Translation& to, Segments document);

// Returns the files of the first segment, an OBX of the type ED, as the content of a DocumentReference. Those that cannot
// be read are counted. If a PDF continues in further OBX segments, `from` advances to the last of them.
[[nodiscard]] Json attachments_in(Translation& to, Segments& from, const std::string& title);
// Says whether an OBX is part of a document's body, when it follows a TXA.
[[nodiscard]] bool is_document_body(const Segment& segment);

}  // namespace caduceus::formats::v2
