// Shows whoever has a folder open its pages (page_service.h), on loopback: to the browser that opened a link which works
// once, and to nobody else.
#pragma once

#include "http/page_login.h"
#include "http/page_service.h"

namespace caduceus {

// Where pages are on this computer.
struct PagePlace {
  SecretKey table_key;  // the member's, from which cookies follow
  std::uint16_t port = 0;  // any that is free
  std::string name;  // by which a proxy on this computer is reached, if there is one: "desk.h1.example"
  HttpLimits limits;
  std::string token = {};  // of the first link, where a browser was told it beforehand
};

class PageServer final : private HttpService {
 public:
  // Listens. Nobody is answered until start(). Errors: the port is taken; the folder cannot be written. REQUIRES: the
  // session outlives the server, and nobody else uses it meanwhile.
  template <class S>
  [[nodiscard]] static Result<std::unique_ptr<PageServer>> open(S& session, const Pages<S>& pages, PageSettings settings, PagePlace place) {
    TRY(std::unique_ptr<PageServer> made, listen(settings.folder, std::move(place), session.language()));
    made->pages_ = PageService::open(session, pages, std::move(settings), *made->server_);
    return made;
  }
  PageServer(const PageServer&) = delete;
  PageServer& operator=(const PageServer&) = delete;
  // Waits for the operations that work.
  ~PageServer() override;

  void start();
  [[nodiscard]] std::uint16_t port() const { return server_->port(); }
  // Returns the link that works first. Later ones are in the file.
  [[nodiscard]] const std::string& link() const { return link_; }
  [[nodiscard]] const std::filesystem::path& link_file() const { return login_.link_file(); }

  [[nodiscard]] PageService& pages() { return *pages_; }

 private:
  [[nodiscard]] static Result<std::unique_ptr<PageServer>> listen(const std::filesystem::path& folder, PagePlace place, Language language);
  PageServer(const std::filesystem::path& folder, PagePlace place, Language language);

  [[nodiscard]] tl::expected<std::uint64_t, HttpResponse> admit(HttpRequest& request) override;
  void serve(HttpRequest request, std::function<void(HttpResponse)> answer) override;
  [[nodiscard]] HttpResponse refuse(const HttpRequest& request, unsigned status) override;

  [[nodiscard]] bool is_own_address(const HttpRequest& request) const;
  [[nodiscard]] HttpResponse open_link(const HttpRequest& request);

  PagePlace place_;
  const Language language_;  // of the command that serves
  SystemRandom random_;
  PageLogin login_;
  std::string address_, link_;
  std::unique_ptr<HttpServer> server_;
  std::unique_ptr<PageService> pages_;
};

}  // namespace caduceus
