# Builds the Menagerie image: docker build -t menagerie .
# `make image` builds the same image without Docker.
FROM docker.io/library/rust:1.100-slim-trixie AS build
# jemalloc is built with make.
RUN apt-get update && apt-get install -y --no-install-recommends make
RUN rustup target add wasm32-unknown-unknown
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/usr/local/cargo/registry --mount=type=cache,target=/src/target \
    cargo build --profile dist --locked -p menagerie && cp target/dist/menagerie /menagerie

FROM gcr.io/distroless/cc-debian13:nonroot
COPY --from=build /menagerie /menagerie
ENV MENAGERIE_LISTEN=[::]:8080
EXPOSE 8080
ENTRYPOINT ["/menagerie"]
CMD ["serve"]
