find_library(UTF8PROC utf8proc REQUIRED)
caduceus_library(clinical
  HEADERS base64.h mentions.h notes_only.h original.h patient_statements.h plain_names.h record_heading.h record_origin.h search.h search_terms.h typed_date.h
          allergens.h line_groups.h links.h names.h ranges.h rank.h ranking.h replaced_documents.h reports.h scopes.h stops.h summary.h unconfirmed.h
          chart.h dates.h dosage.h entry.h entry_reader.h format.h merging.h missed_entries.h person.h presentation.h record_status.h resources.h terminology.h value.h code_status.h
          proposal.h security_labels.h form_record.h ingredients.h record_facts.h updates.h topics.h versions.h folding.h frozen_folding.h unicode.h
          ageing.h charset.h frozen_charset.h record_findings.h source_state.h
  SOURCES base64.cpp mentions.cpp notes_only.cpp original.cpp patient_statements.cpp plain_names.cpp record_heading.cpp search.cpp search_terms.cpp typed_date.cpp
          allergens.cpp elements.cpp line_groups.cpp links.cpp names.cpp ranges.cpp ranking.cpp replaced_documents.cpp reports.cpp scopes.cpp stops.cpp summary.cpp unconfirmed.cpp
          chart.cpp dates.cpp document_entries.cpp dosage.cpp entry.cpp finding_entries.cpp format.cpp medicine_entries.cpp merging.cpp missed_entries.cpp
          person.cpp presentation.cpp record_view.cpp resources.cpp result_entries.cpp terminology.cpp versions.cpp code_status.cpp
          proposal.cpp security_labels.cpp form_record.cpp ingredients.cpp record_facts.cpp updates.cpp topics.cpp value.cpp folding.cpp frozen_folding.cpp unicode.cpp
          ageing.cpp charset.cpp frozen_charset.cpp record_findings.cpp source_state.cpp
  USES base
  PRIVATE_USES nlohmann_json::nlohmann_json ${UTF8PROC} ${SODIUM})

caduceus_test(clinical
  SOURCES chart_properties_test.cpp bedside_test.cpp chart_test.cpp entry_test.cpp format_test.cpp person_test.cpp record_view_test.cpp versions_test.cpp
          context_test.cpp ranking_test.cpp summary_test.cpp unconfirmed_test.cpp updates_test.cpp search_terms_test.cpp typed_date_test.cpp
          patient_statements_test.cpp plain_names_test.cpp proposal_test.cpp ${CMAKE_SOURCE_DIR}/test/clinical/charts.cpp timeline_test.cpp
          ageing_test.cpp base64_test.cpp dangers_test.cpp source_state_test.cpp
  USES clinical)
