# A job for GitLab CI that proves a design; docs/reference/ci.md shows its use. In a merge request it also says what changes against the
# target branch, in its log and in `runs/changes.txt`.
ringproof:
  image: node:20-bookworm
  # Without a rule for them GitLab makes no merge request pipelines.
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_TAG
    - if: $CI_COMMIT_BRANCH && $CI_OPEN_MERGE_REQUESTS == null
  variables:
    RINGPROOF_DESIGN: cluster.yaml
    # `docker` and `auto` need a Docker engine: its socket, the docker:dind service, or DOCKER_HOST.
    RINGPROOF_ENGINE: simulator
    # A scenario's file, folder or shipped name; without one, the whole suite runs.
    RINGPROOF_SCENARIO: ""
    # The address of a release's .tgz, or a package's name in your registry.
    RINGPROOF_PACKAGE: ringproof
  script:
    # The user of a shell runner may not write to npm's own prefix.
    - tool=$(mktemp -d) && export PATH="$tool/bin:$PATH"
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
    - code=0
    - ringproof prove --engine "$RINGPROOF_ENGINE" --out runs ${RINGPROOF_SCENARIO:+"--scenario=$RINGPROOF_SCENARIO"} -- "$RINGPROOF_DESIGN" || code=$?
    - |
      if [ -n "${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-}" ]; then
        git fetch --quiet --depth=1 origin "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
        if git show "FETCH_HEAD:./$RINGPROOF_DESIGN" >runs/before.yaml 2>/dev/null; then
          ringproof compare --static -- runs/before.yaml "$RINGPROOF_DESIGN" | tee runs/changes.txt || true
        fi
      fi
    - rm -rf "$tool"
    - exit "$code"
  artifacts:
    when: always
    expose_as: Ringproof
    paths: [runs/]
    reports:
      junit: runs/*/junit.xml
