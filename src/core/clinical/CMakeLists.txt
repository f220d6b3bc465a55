find_library(UTF8PROC utf8proc REQUIRED)
caduceus_library(clinical
  HEADERS read/examinations.h text/rtf.h text/text_conversion.h
          text/base64.h read/mentions.h select/notes_only.h read/original.h merge/patient_statements.h show/plain_names.h
          show/record_heading.h read/record_origin.h select/search.h text/search_terms.h text/typed_date.h merge/allergens.h
          merge/line_groups.h merge/links.h text/names.h read/ranges.h select/rank.h select/ranking.h merge/replaced_documents.h
          select/disclosure.h select/chart_facts.h lines/diagnoses.h merge/record_days.h merge/visits.h show/visit_rows.h
          merge/reports.h merge/scopes.h merge/stops.h lines/summary.h merge/chart.h text/dates.h read/dosage.h
          text/units.h read/common_tests.h lines/test_identity.h lines/series.h show/graph_points.h
          read/entry.h read/entry_reader.h text/format.h lines/merging.h read/person.h show/presentation.h
          read/record_status.h read/resources.h text/terminology.h text/value.h text/code_status.h select/proposal.h read/security_labels.h
          read/form_record.h select/ingredients.h select/record_facts.h merge/updates.h read/topics.h merge/versions.h text/folding.h
          text/frozen_folding.h text/unicode.h lines/ageing.h text/charset.h text/frozen_charset.h merge/record_findings.h
          merge/source_state.h read/medicine_words.h lines/products.h lines/medicine_history.h lines/omissions.h lines/medicine_list.h
  SOURCES read/examinations.cpp text/rtf.cpp text/text_conversion.cpp
          text/base64.cpp read/mentions.cpp select/notes_only.cpp read/original.cpp merge/patient_statements.cpp show/plain_names.cpp
          show/record_heading.cpp select/search.cpp text/search_terms.cpp text/typed_date.cpp merge/allergens.cpp read/elements.cpp
          merge/line_groups.cpp merge/links.cpp text/names.cpp read/ranges.cpp select/ranking.cpp merge/replaced_documents.cpp
          select/disclosure.cpp select/chart_facts.cpp lines/diagnoses.cpp merge/record_days.cpp merge/visits.cpp show/visit_rows.cpp
          merge/reports.cpp merge/scopes.cpp merge/stops.cpp lines/summary.cpp merge/chart.cpp text/dates.cpp
          read/document_entries.cpp read/dosage.cpp read/entry.cpp read/finding_entries.cpp text/format.cpp read/medicine_entries.cpp
          text/units.cpp read/common_tests.cpp lines/test_identity.cpp lines/series.cpp show/graph_points.cpp
          lines/merging.cpp read/person.cpp show/presentation.cpp show/record_view.cpp read/resources.cpp
          read/result_entries.cpp text/terminology.cpp merge/versions.cpp text/code_status.cpp select/proposal.cpp read/security_labels.cpp
          read/form_record.cpp select/ingredients.cpp select/record_facts.cpp merge/updates.cpp read/topics.cpp text/value.cpp
          text/folding.cpp text/frozen_folding.cpp text/unicode.cpp lines/ageing.cpp text/charset.cpp text/frozen_charset.cpp
          merge/record_findings.cpp merge/source_state.cpp
          lines/chart_building.cpp
          read/medicine_words.cpp lines/products.cpp lines/medicine_history.cpp lines/omissions.cpp lines/medicine_list.cpp
  USES base
  PRIVATE_USES nlohmann_json::nlohmann_json ${UTF8PROC} ${SODIUM})

caduceus_test(clinical
  SOURCES lines/medicine_list_test.cpp merge/reports_test.cpp text/rtf_test.cpp
          chart_properties_test.cpp bedside_test.cpp merge/chart_test.cpp read/entry_test.cpp text/format_test.cpp read/person_test.cpp
          show/record_view_test.cpp merge/versions_test.cpp context_test.cpp select/ranking_test.cpp lines/summary_test.cpp
          merge/visits_test.cpp open_orders_test.cpp select/disclosure_test.cpp
          lines/series_test.cpp text/units_test.cpp
          merge/updates_test.cpp text/search_terms_test.cpp text/typed_date_test.cpp
          merge/patient_statements_test.cpp show/plain_names_test.cpp select/proposal_test.cpp ${CMAKE_SOURCE_DIR}/test/clinical/charts.cpp
          timeline_test.cpp lines/ageing_test.cpp text/base64_test.cpp dangers_test.cpp merge/source_state_test.cpp
  USES clinical)
