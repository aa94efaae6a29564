# A job for GitLab CI that proves a design; docs/reference/ci.md shows its use. In a merge request it fails on what got worse than
# on the target branch, and says what changes in its log and in `runs/changes.txt`.
ringproof:
  image: node:24-bookworm
  # Without a rule for them GitLab makes no merge request pipelines.
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_TAG
    - if: $CI_COMMIT_BRANCH && $CI_OPEN_MERGE_REQUESTS == null
  variables:
    RINGPROOF_DESIGN: cluster.yaml
    # `docker` and `auto` need a Docker daemon: its socket, or DOCKER_HOST. The docker:dind service needs that and the variables
    # for TLS too, which docs/reference/ci.md lists.
    RINGPROOF_ENGINE: simulator
    # A scenario's file, folder or shipped name; without one, the whole suite runs.
    RINGPROOF_SCENARIO: ""
    # `false`: a merge request is judged by its own verdict.
    RINGPROOF_COMPARE: "true"
    # Required: the address or path of a release's .tgz, or a package's name in your own registry.
    RINGPROOF_PACKAGE: ""
  script:
    - |
      if [ -z "$RINGPROOF_PACKAGE" ]; then
        echo "Set the variable RINGPROOF_PACKAGE to the address or path of the .tgz of Ringproof." >&2
        exit 64
      fi
    # The user of a shell runner may not write to npm's own prefix.
    # The docker:dind service sees only the folder of the builds, and the earlier services may mount files of the target branch.
    - tool=$(mktemp -d -p "${CI_BUILDS_DIR:-${TMPDIR:-/tmp}}" 2>/dev/null || mktemp -d) && export PATH="$tool/bin:$PATH"
    # From version 12 on, npm refuses to install an archive by its address.
    - |
      package=$RINGPROOF_PACKAGE
      if echo "$package" | grep -Eq '^https?://.*\.(tgz|tar\.gz)(\?.*)?$'; then
        curl --fail --silent --show-error --location --output "$tool/ringproof.tgz" "$package"
        package=$tool/ringproof.tgz
      fi
    - npm install --global --ignore-scripts --prefix "$tool" -- "$package"
    # Where no lab can be set up, `auto` goes on with the simulator and `docker` fails with the reason.
    - if [ "$RINGPROOF_ENGINE" != simulator ]; then ringproof setup --no-install -- "$RINGPROOF_DESIGN" || true; fi
    # What a merge request brings along is no result.
    - rm -rf runs && mkdir runs
    # A pipeline runs on the merged result, or else on the source branch, which is then compared with the commit that it began from.
    - |
      against=
      if [ -n "${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-}" ]; then
        git fetch --quiet --depth=1 origin "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:-$CI_MERGE_REQUEST_TARGET_BRANCH_NAME}}"
        target=$tool/target/$(git rev-parse --show-prefix) && mkdir -p "$target"
        GIT_LFS_SKIP_SMUDGE=1 GIT_INDEX_FILE=$tool/index git --work-tree="$tool/target" read-tree --reset -u FETCH_HEAD
        if cp -- "$target/$RINGPROOF_DESIGN" runs/before.yaml 2>/dev/null; then
          ringproof compare --static -- runs/before.yaml "$RINGPROOF_DESIGN" | tee runs/changes.txt || true
        fi
        if [ "$RINGPROOF_COMPARE" != false ]; then
          case $(ringproof prove --help) in
            *--against*) against=$target ;;
            *) echo "This package is too old to fail on what got worse than on the target branch." >&2 ;;
          esac
        fi
      fi
    - code=0
    - ringproof prove --engine "$RINGPROOF_ENGINE" --out runs ${against:+"--against=$against"} ${RINGPROOF_SCENARIO:+"--scenario=$RINGPROOF_SCENARIO"} -- "$RINGPROOF_DESIGN" || code=$?
    - rm -rf "$tool" || true
    - exit "$code"
  artifacts:
    when: always
    expose_as: Ringproof
    paths: [runs/]
    reports:
      junit: runs/*/junit.xml
