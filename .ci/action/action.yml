# A composite action for GitHub Actions: proves designs and puts the verdict where people look. `docs/reference/ci.md` shows its use.
name: Ringproof
description: Prove a cluster's network design and say why it holds or not
inputs:
  designs:
    description: The designs' files, separated by spaces
    required: true
  scenarios:
    description: Scenario files, folders or shipped names, separated by spaces; the whole suite if not given
    default: ""
  seeds:
    description: Runs each scenario that has expectations with so many seeds
    default: ""
  name:
    description: Name of the artifact and of the code scanning category; each job of a matrix adds a suffix of its own
    default: ringproof
  engine:
    description: docker (a live lab), simulator, or auto (the simulator only where no lab can run, and it says so)
    default: auto
  seed:
    description: Runs only this seed; if not given, each test is tried with several, as by `ringproof prove`
    default: ""
  baseline:
    description: A result.json to compare with, in place of a pull request's target branch
    default: ""
  compare:
    description: "`false`: a pull request is judged by its own verdict, and not by what got worse than on its target branch"
    default: "true"
  package:
    description: The packed tool, as a file or an address of a release; built from the action's own source if not given
    default: ""
  strict:
    description: "`true`: ready with risks fails the job, too, also if the target branch has the same risks"
    default: "false"
outputs:
  run:
    description: The folder of the newest run, with every report
    value: ${{ steps.prove.outputs.run }}
  artifact:
    description: The name of the artifact that holds every report
    value: ${{ steps.upload.outcome == 'failure' && steps.prove.outputs.spare-name || steps.prove.outputs.name }}
runs:
  using: composite
  steps:
    - name: Install
      id: install
      shell: bash
      env:
        DESIGNS: ${{ inputs.designs }}
        PACKAGE: ${{ inputs.package }}
      run: '"$GITHUB_ACTION_PATH/prepare.sh"'
    # The node image is the slow part of a live lab; its recipe decides whether the kept one still fits.
    - uses: actions/cache/restore@v5
      id: cache
      if: inputs.engine != 'simulator'
      with:
        path: ~/.cache/ringproof
        key: ringproof-image-${{ runner.arch }}-${{ steps.install.outputs.image-key }}
    - name: Set up the live lab
      id: image
      if: inputs.engine != 'simulator'
      shell: bash
      env:
        DESIGNS: ${{ inputs.designs }}
        TOOL: ${{ steps.install.outputs.tool }}
      run: '"$GITHUB_ACTION_PATH/image.sh"'
    # Before the proof: `actions/cache` itself saves only when the whole job succeeds.
    - uses: actions/cache/save@v5
      if: steps.image.outputs.built == 'true'
      with:
        path: ~/.cache/ringproof
        key: ${{ steps.cache.outputs.cache-primary-key }}
    - name: Prove
      id: prove
      shell: bash
      # Inputs come in through the environment, never as text of the script: a file name cannot become a command.
      env:
        DESIGNS: ${{ inputs.designs }}
        ENGINE: ${{ inputs.engine }}
        TOOL: ${{ steps.install.outputs.tool }}
        SCENARIOS: ${{ inputs.scenarios }}
        SEED: ${{ inputs.seed }}
        SEEDS: ${{ inputs.seeds }}
        NAME: ${{ inputs.name }}
        MATRIX: ${{ toJSON(matrix) }}
        BASELINE: ${{ inputs.baseline }}
        COMPARE: ${{ inputs.compare }}
        STRICT: ${{ inputs.strict }}
      run: '"$GITHUB_ACTION_PATH/prove.sh"'
    - uses: github/codeql-action/upload-sarif@v4
      if: always() && steps.prove.outputs.run != ''
      continue-on-error: true
      with:
        sarif_file: ${{ steps.prove.outputs.runs }}/all.sarif
        category: ${{ steps.prove.outputs.name }}
    - uses: actions/upload-artifact@v7
      id: upload
      if: always() && steps.prove.outputs.runs != ''
      continue-on-error: true
      with:
        name: ${{ steps.prove.outputs.name }}
        path: ${{ steps.prove.outputs.runs }}
    # Another use of the action in this workflow run has taken the name.
    - uses: actions/upload-artifact@v7
      if: always() && steps.upload.outcome == 'failure'
      with:
        name: ${{ steps.prove.outputs.spare-name }}
        path: ${{ steps.prove.outputs.runs }}
