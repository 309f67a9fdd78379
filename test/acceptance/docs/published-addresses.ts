/** The addresses that the written pages of the manual have had on the site. Never remove one. */

/** The ids of each page, including those of table rows and live examples. */
export const fragments: Record<string, string> = {
  'accuracy.html': `how-close-are-the-models how-close-are-the-models-ds-load-balancer
    how-close-are-the-models-ds-system how-close-are-the-models-ds-message-queue
    how-close-are-the-models-ds-raft-cluster how-close-are-the-models-ds-replication six-failures
    a-cache-crashes a-retry-storm a-backend-freezes a-consumer-crashes a-synchronous-standby-stops
    a-leader-crashes remaining-differences haproxy-retries-the-same-backend
    ioredis-waits-for-a-crashed-cache a-postgresql-standby-reconnects-slowly
    an-etcd-leader-steps-down-later an-outdated-etcd-follower-delays-an-election never-compared method`,
  'adding-a-setting.html': `adding-a-setting the-setting the-readout the-sentence check-and-publish adding-an-algorithm
    adding-an-algorithm-load-balancer-by-name adding-an-algorithm-load-balancer-how-name
    adding-an-algorithm-load-balancer-reason-name adding-an-algorithm-load-balancer-note-picks-name`,
  'adding-an-action.html': `adding-an-action the-steps arguments arguments-kind arguments-min arguments-fallback
    arguments-refusal arguments-istarget arguments-track`,
  'adding-an-element.html': `adding-an-element 1-write-the-model 1-write-the-model-settings-ts 1-write-the-model-config-ts
    1-write-the-model-state-ts 1-write-the-model-world-ts 1-write-the-model-rules-ts
    1-write-the-model-invariants-ts 1-write-the-model-action-table-ts 1-write-the-model-readouts-ts
    1-write-the-model-model-ts 2-test-the-model 3-write-the-element 3-write-the-element--types-ts
    3-write-the-element-picturesname-ts 3-write-the-element-picturesindex-ts 3-write-the-element-drawing
    3-write-the-element--first-picture-ts 3-write-the-element--loading-ts 3-write-the-element--status-ts
    3-write-the-element--words-ts 3-write-the-element--measures-ts 3-write-the-element--sequence-ts
    3-write-the-element--following-ts 3-write-the-element--concept-ts 3-write-the-element--panels-ts
    3-write-the-element--subtitle-ts 3-write-the-element--advice-ts 3-write-the-element--late-ts
    3-write-the-element-ds--ts 3-write-the-element-scenarios-ts 3-write-the-element-intro-ts
    3-write-the-element-subjects-ts 3-write-the-element-conditions-ts 3-write-the-element-figures-ts
    4-add-the-strings 4-add-the-strings-firstwords 4-add-the-strings-livewords
    4-add-the-strings-panelwords 5-register-the-element 6-document-and-verify-it
    6-document-and-verify-it-srcelementstwo-phase-commitdocsreference-mjs
    6-document-and-verify-it-srcelementstwo-phase-commitdocsexamples-mjs
    6-document-and-verify-it-srcelementstwo-phase-commitdocsscenarios-mjs
    6-document-and-verify-it-testacceptancetruthtwo-phase-commitoracle-ts
    6-document-and-verify-it-testacceptancetruthsupportlabels-ts
    6-document-and-verify-it-testacceptancelegibilityvariantstwo-phase-commit-ts
    6-document-and-verify-it-testacceptanceten-secondsplotstwo-phase-commit-ts
    6-document-and-verify-it-testacceptancerunsscenarios-browser-test-ts
    6-document-and-verify-it-docsmodels-md 6-document-and-verify-it-docsmodel-exports-md
    6-document-and-verify-it-democatalogue-js 7-generate-and-check a-built-in-protocol
    a-built-in-protocol-srcmodelspaxosdefinition-js a-built-in-protocol-srcprotocolssingle-paxos-js
    a-built-in-protocol-srcelementspaxospaxos-concept-ts a-built-in-protocol-srcelementspaxosds-paxos-ts
    a-built-in-protocol-srclanguagesenpaxos-ts a-built-in-protocol-srcelementspaxosdocsreference-mjs
    a-built-in-protocol-srcelementspaxosdocsscenarios-mjs
    a-built-in-protocol-testacceptancetruthpaxosoracle-ts 1-write-the-model-actions-ts
    6-document-and-verify-it-toolsdocsdiagramstwo-phase-commit-mjs
    6-document-and-verify-it-toolsdocsexamplestwo-phase-commit-mjs
    6-document-and-verify-it-toolsdocsscenariostwo-phase-commit-mjs
    6-document-and-verify-it-srcstoryrunargument-types-ts
    6-document-and-verify-it-toolsdocsaction-examples-mjs
    a-built-in-protocol-srcstorylanguagesenpaxos-ts a-built-in-protocol-toolsdocsdiagramspaxos-mjs
    a-built-in-protocol-toolsdocsscenariospaxos-mjs`,
  'architecture.html': `architecture architecture-srcmodelshash-ringsettings-ts
    architecture-srcmodelshash-ringaction-table-ts architecture-srcmodelshash-ringmodel-ts
    architecture-srcelementshash-ringds-hash-ring-ts
    architecture-srcelementshash-ringhash-ring-concept-ts
    architecture-srcelementshash-ringpictureswhole-ts
    architecture-srcelementshash-ringhash-ring-words-ts
    architecture-srcelementshash-ringhash-ring-status-ts
    architecture-srcelementshash-ringstoriesscenarios-ts architecture-srcelementshash-ringfigures
    architecture-srcelementshash-ringhash-ring-advice-ts architecture-srcelementshash-ringdocs layers
    layers-srcmodels layers-srcscene layers-srclanguages layers-srcstory layers-srcelements
    layers-srcprotocols layers-srcloader layers-srcfences layers-srcdocument layers-srcplugins
    layers-srccli layers-srcpreview layers-srceditor layers-srcwordpress from-an-attribute-to-pixels
    from-attributes-to-a-story from-a-click-to-the-model from-a-fault-to-the-status-sentence
    from-scrolling-to-a-reading-step from-a-script-to-its-picture speed-of-the-models
    where-to-change-what where-to-change-what-names where-to-change-what-defineprotocol
    layers-srcauthoring layers-srcseeds layers-srccompat`,
  'authors-guide.html': `authors-guide pick-a-figure standalone-diagrams standalone-diagrams-ds-raft-cluster-nodes3
    standalone-diagrams-ds-raft-cluster-nodes3-pre-vote build-on-a-tags-story uneven
    traces-and-saved-runs edit-it set-attributes autoplay-looping-and-speed write-your-own-story
    simulated-time actions-and-targets actions-and-targets-docut-n1-n2 actions-and-targets-docut-n1n2
    actions-and-targets-docut-n1 actions-and-targets-docut-groupsleadern2rest
    actions-and-targets-docut-groups23 several-cuts several-cuts-cut-n2 several-cuts-cut-n2-addfalse
    several-cuts-cut-n2-addtrue several-cuts-cut-n2-n3 several-cuts-heal dropping-and-delaying-messages
    dropping-and-delaying-messages-drop-n1n3 dropping-and-delaying-messages-drop-n1n3-typeaccept
    dropping-and-delaying-messages-drop-n1n3-typeaccept-nth2-count3
    dropping-and-delaying-messages-delay-n1n3-by400ms
    dropping-and-delaying-messages-drop-n1n3-canceltrue check-guarantees build-on-it
    compare-two-diagrams async sync show-measured-values cache add-buttons pool paste-it add-the-script
    editors-that-strip-unknown-tags troubleshooting 2-a-diagram 2-add-a-diagram 4-a-prepared-story
    4-choose-a-scenario 3-settings-are-attributes 3-set-attributes choose-a-picture
    shops-customers-and-mugs small-diagrams captions-and-descriptions 5-a-story-of-your-own
    5-write-your-own-story 6-say-what-must-hold 6-check-guarantees more-that-needs-no-script
    more-features the-whole-post a-complete-post presentations 7-two-diagrams-side-by-side
    7-compare-two-diagrams event-lists 8-numbers-from-the-run 8-show-measured-values 9-buttons
    9-add-buttons add-reading-steps 10-text-that-moves-the-diagram 10-drive-a-diagram-by-scrolling
    check-what-the-text-claims put-a-control-in-a-step answer-the-reader steps-and-screen-readers
    a-small-lesson 1-one-line-in-the-page 1-add-the-script when-something-is-wrong`,
  'challenges.html': `challenges crash the-goal controls controls-ds-slider controls-slothint controls-slotsolved
    controls-slotwhy when-the-goal-is-judged when-the-goal-is-judged-time5s reasons reasons-data-ds-when
    reasons-data-ds-after reasons-data-ds-final reasons-hidden the-solution checking-a-challenge
    screen-readers-print-and-pages-without-javascript scripts`,
  'charts.html': `charts-and-sliders shop readouts-over-time comparing-runs eager patient sweeping-a-setting ring
    sliders changing-an-action pool slowdown changing-an-action-time keyboard-screen-readers-and-stills
    from-a-script`,
  'command-line.html': `command-line command-line-list command-line-new command-line-preview command-line-check
    command-line-build command-line-explain command-line-run command-line-attempts command-line-find
    command-line-image command-line-poster find-a-figure use-a-coding-assistant edit-a-figure
    preview-a-post preview-a-post---port-n preview-a-post---no-scripts preview-a-post---allow-host-name
    build-a-page-or-a-folder articles articles-tip articles-setup-install articles--note
    articles-page-title articles-highlight-js articles-title articles-description articles-author
    articles-lang articles-draft-true check-a-story attributes attributes-names aliases
    aliases-ds-hash-ring aliases-ds-raft-cluster aliases-ds-load-balancer aliases-ds-cap-theorem
    aliases-ds-replication aliases-ds-message-queue heights figures introductions undecided-guarantees
    undecided-guarantees-linearizable print-the-numbers print-the-numbers---id print-the-numbers---show
    print-the-numbers---every print-the-numbers---until print-the-numbers---vary
    print-the-numbers---format reword-a-caption save-an-image-or-animation find-a-violation
    insert-stills`,
  'cookbook.html': `cookbook 1-the-leader-crashes crash 2-a-split-vote votes 3-split-brain brain
    4-the-bank-and-the-name-server bank 5-the-failover-that-lost-an-order orders 6-retry-storm storm
    7-a-consumer-joins range 8-done-twice-or-exactly-once twice 9-one-more-cache-server modulo
    10-the-hot-key hot 11-one-slow-backend turns 12-the-slow-request-nobody-can-explain slow
    13-the-consumer-that-fell-behind behind 14-a-cold-cache cold 15-the-outage-that-outlived-its-cause
    retries 16-a-slow-partner partner 17-a-lost-zone zones three 18-more-servers-fewer-answers more`,
  'developing.html': `developing commands commands-npm-start commands-npm-run-build commands-npm-test
    commands-npx-wtr-srcloaderwatch-browser-test-ts commands-npm-run-testnode----srcmodelskernel
    commands-npm-run-cli----check-page-html commands-npm-run-checkbuild commands-npm-run-checkinstall
    commands-npm-run-size commands-npm-run-bench commands-npm-run-images----screenshots
    commands-npm-run-images----references commands-npm-run-images----docs
    commands-npm-run-images----demo-stills commands-npm-run-names commands-npm-run-manifest
    commands-npm-run-docs commands-npm-run-site commands-npm-run-browser commands-npm-run-format tests
    tests-npm-test tests-npm-run-testslow one-diagram the-loader-and-the-controls other-engines
    telemetry-exports screen-reader deep-tests deep-tests-swarms deep-tests-truth deep-tests-whole
    deep-tests-theory deep-tests-outages real-programs hosts adding-a-figure adding-a-figure-data-key
    adding-a-figure-data-plot adding-a-figure-data-source adding-a-figure-data-step
    adding-a-figure-data-terms adding-a-figure-data-order adding-a-figure-data-readout-ids
    adding-a-figure-data-replaces adding-a-figure-data-former-names a-scripted-figure adding-a-subject
    changing-a-label the-guide the-guide-npm-start
    the-guide-npm-run-cli----check-demochapters07-hashing-html---import-demoprotocolsguide-js
    the-guide-npm-run-guide the-guide-npm-run-images----demo-stills the-short-version
    the-short-version-data-onlyfull the-short-version----minutes-full---
    the-short-version----contents--- the-gallery releasing first-publish`,
  'ds-load-balancer.html': `keep-each-client-on-one-backend`,
  'editor-reference.html': `editor-reference limits pasted-text the-preview panels drafts-and-links what-the-preview-leaves-out`,
  'editor.html': `the-editor write fix-a-problem paste-a-diagram-from-a-chat-assistant use-the-panels
    reword-a-built-in-caption record-an-action drafts share security`,
  'embedding.html': `embedding-in-an-iframe url-parameters url-parameters-element url-parameters-lang
    url-parameters-themedark url-parameters-ds-figure automatic-height sandbox-and-security
    linking-to-the-editor`,
  'explain.html': `reviewing-a-system answers corrections what-is-stated json json-verdict json-questions json-rows
    notes descriptions-that-were-not-fully-read`,
  'faults.html': `choosing-what-breaks write-a-fault write-a-fault-crash-n1 write-a-fault-cut-n1
    write-a-fault-freeze-n1 write-a-fault-slow-n1-factor10 usual-faults-and-targets
    usual-faults-and-targets-ds-raft-cluster usual-faults-and-targets-ds-replication
    usual-faults-and-targets-ds-load-balancer usual-faults-and-targets-ds-hash-ring
    usual-faults-and-targets-ds-message-queue usual-faults-and-targets-ds-cap-theorem
    usual-faults-and-targets-ds-network-partition usual-faults-and-targets-ds-service-mesh
    usual-faults-and-targets-ds-observability usual-faults-and-targets-ds-system caption-it
    caption-it-ds-noteds-note caption-it-ds-note-time0sds-note compare-two-systems turns
    break-your-own-system what-you-can-rely-on limits`,
  'figure-reference.html': `figure-reference changing-a-built-in-figure changing-a-built-in-figure-label
    changing-a-built-in-figure-hide changing-a-built-in-figure-sync playback pace readouts
    conditional-captions marks waits waits-when waits-time3s waits-ds-at-time2s-when
    waits-ds-note-time2s-when the-switch names`,
  'figures.html': `figures change-one-thing your-own-keys-on-a-ring use-your-own-names write-your-own join
    wait-for-an-event pace readouts conditional-captions the-switch`,
  'finding-violations.html': `finding-violations in-the-menu on-the-command-line reading-the-result from-a-script options
    options-guarantee options-runs options-faults options-down options-seed what-the-search-changes
    expected-violations how-it-works measurements`,
  'first-post.html': `your-first-post 1-pick-a-figure 2-edit-it 3-paste-it publish-without-a-site tell-your-own-story
    tell-your-own-story-outage tell-your-own-story-script tell-your-own-story-lesson
    tell-your-own-story-sequence tell-your-own-story-protocol check-and-publish-it
    publish-on-github-pages publish-a-post-with-one-diagram make-it-yours`,
  'gestures.html': ``,
  'glossary.html': `glossary simulation-terms story-terms figure-terms lesson-terms picture-terms script-terms
    page-terms search-and-test-terms`,
  'hosting-reference.html': `hosting-reference other-cdn-addresses source-maps npm-and-bundlers themes-and-sizes
    several-posts-on-one-page screen-readers round-trips-and-webgl diagrams-that-the-reader-has-left
    what-loads-a-distant-element what-loads-a-distant-element-customelements-whendefined printing
    scrolling overwriting-one-folder overwriting-one-folder-ds-elements-js limits limits-chunks
    offline-and-service-workers retries an-inlined-loader`,
  'index.html': `documentation write teach model-your-own publish reference contribute`,
  'integrations.html': `integrations installation from-a-cdn self-hosted as-a-single-file with-a-bundler
    with-a-bundler-import-ds-elementsloader-js with-a-bundler-import-ds-elementselementshash-ring-js
    with-a-bundler-import-ds-elements plain-html plain-html-ds-elements-classic-js
    plain-html-ds-elements-js plain-html-ds-elements-all-js import-maps wordpress
    which-archive-to-install which-archive-to-install-ds-elements-wordpress-zip
    which-archive-to-install-ds-elements-wordpress-english-zip tags-and-shortcodes without-the-plugin
    rich-text-editors ghost mediawiki react next vue svelte angular in-all-frameworks getting-it
    platforms systems markdown-wherever-it-is markdown eleventy`,
  'languages.html': `languages override-or-add-strings find-an-id placeholders-and-plurals contribute-a-language`,
  'layout-shift.html': `preventing-layout-shift preventing-layout-shift-ds-elements-build let-the-loader-reserve-the-space
    reserve-space-for-markup-that-you-wrote the-height-of-a-script-or-flowchart
    the-height-of-a-script-or-flowchart---ds-narrow-height
    the-height-of-a-script-or-flowchart---ds-wide-height while-the-library-loads
    minifiers-resets-and-sanitizers limits`,
  'markdown.html': `markdown-and-site-generators what-a-fence-can-hold what-a-fence-can-hold-pre what-a-fence-can-hold-p
    what-a-fence-can-hold-div what-a-fence-can-hold-span what-a-fence-can-hold-figure
    what-a-fence-can-hold-button mermaid-fences reading-steps plugins plugins-failonerror
    plugins-reservespace plugins-onerror recipes vitepress docusaurus mkdocs-material hugo jekyll astro
    starlight mdx eleventy mdbook quarto marp react-markdown behind-a-sanitizer tags-outside-fences`,
  'mermaid-sequences.html': `mermaid-sequence-diagrams where-the-text-goes the-sequence-diagram steps-captions-and-buttons order
    readouts readouts-step readouts-messagessent readouts-branch readouts-participant-name as-a-figure
    reading-steps pay branches branches-alt branches-opt branches-break branches-loop branches-par
    syntax syntax-participant syntax-type-database-alias-orders syntax-box syntax-- syntax-activate
    syntax-create syntax-note-over syntax-autonumber syntax-rect syntax-title syntax-br syntax-59
    syntax-b syntax- names-that-start-with-a-keyword problems-and-warnings differences-from-mermaid
    differences-from-mermaid-ab differences-from-mermaid-colour-f00 differences-from-mermaid-r-amp-d
    differences-from-mermaid-copy differences-from-mermaid-listu differences-from-mermaid-note-over-abc
    differences-from-mermaid-ab-hello differences-from-mermaid-end-user-b-hello
    differences-from-mermaid-deactivate-a how-state-is-read lists lists-100 lists-1000-2500
    lists-lee-kim lists-a--c lists-0-5-7-9 lists-ab-c values-and-tags values-and-tags-leader
    values-and-tags-now-leader--c values-and-tags-x--1-y--2 values-and-tags-state--ready-term2
    values-and-tags-x--2 values-and-tags-html--bxb values-and-tags-price--8 values-and-tags-cost--8
    lost-messages-and-cut-links limits state`,
  'model-exports.html': `running-models-from-javascript run-a-model run-a-model-advance run-a-model-seek run-a-model-act
    run-a-model-events run-a-model-state run-a-model-branch run-a-model-hash models models-cap-theorem
    models-hash-ring models-load-balancer models-message-queue models-network-partition
    models-observability models-overview models-raft-cluster models-replication models-service-mesh
    models-system models-two-phase-commit kernel-modules kernel-modules-timeline kernel-modules-model
    kernel-modules-history kernel-modules-vector-clock kernel-modules-fnv kernel-modules-grammar
    internal-modules`,
  'models.html': `what-each-model-simplifies all-models ds-raft-cluster ds-cap-theorem ds-replication
    ds-network-partition ds-observability ds-service-mesh ds-hash-ring ds-load-balancer ds-message-queue
    ds-two-phase-commit ds-checkout ds-logical-clocks ds-causal-broadcast ds-chandy-lamport ds-gossip
    ds-swim ds-chord ds-chain-replication ds-abd ds-paxos ds-pbft ds-overview ds-system
    replicas-scaling-and-shards call-policies-admission-and-effects published-incidents
    compared-with-nginx`,
  'presenting.html': `presenting presenter-mode slides-with-revealjs export-a-deck-as-a-pdf a-scenario-as-markup
    comparing-two-runs the-page-as-a-talk on-slides-revealjs`,
  'protocol-reference.html': `protocol-reference options options-init options-durable options-onstart options-onmessage
    options-ontimer options-title options-rules options-names options-legend options-revision the-node
    the-node-id the-node-role the-node-all the-node-ids the-node-joined the-node-state the-node-settings
    the-node-now the-node-clock the-node-send the-node-settimer the-node-cleartimer the-node-random
    the-node-pick the-node-log the-node-mark the-node-begin roles roles-count roles-shape roles-name
    settings settings-fanout-2 settings-backoff-1-5 settings-timeout-500ms settings-chance-10
    settings-skipcheck-false settings-mode-push-pull settings-greeting-hello settings-nodes
    settings-latency settings-jitter settings-loss the-network the-network-fifo the-network-duplicates10
    actions actions-by actions-key faults faults-crash-n1 faults-recover-n1 faults-freeze-n1
    faults-skew-n1-by2s faults-drop-m1 joining-and-leaving joining-and-leaving-join
    joining-and-leaving-leave-n3 assumptions assumptions-faults assumptions-roles assumptions-down
    assumptions-links assumptions-recover assumptions-staydown assumptions-earlytimers labels
    labels-text labels-badge labels-color labels-body labels-cells labels-items labels-clock
    labels-callout labels-table labels-keys a-table-under-the-nodes the-status-sentence
    the-status-sentence-isrunning the-status-sentence-reaches layout-and-links layout-and-links-ring
    layout-and-links-row layout-and-links-tree layout-and-links-grid pictures-hiding-and-following
    pictures-hiding-and-following-whole pictures-hiding-and-following-messages
    pictures-hiding-and-following-exchange pictures-hiding-and-following-request-reply
    pictures-hiding-and-following-lost-message pictures-hiding-and-following-operations
    pictures-hiding-and-following-labels pictures-hiding-and-following-callouts
    pictures-hiding-and-following-cells pictures-hiding-and-following-tables
    pictures-hiding-and-following-keys pictures-hiding-and-following-links
    pictures-hiding-and-following-timers pictures-hiding-and-following-background
    pictures-hiding-and-following-log pictures-hiding-and-following-violation
    messages-and-the-sequence-diagram messages-and-the-sequence-diagram-node-mark
    messages-and-the-sequence-diagram-node-mark-2 messages-and-the-sequence-diagram-node-begin
    invariants-and-history invariants-and-history-write invariants-and-history-read
    invariants-and-history-cas liveness goals readouts events events-protocol-message
    events-protocol-timer events-protocol-action events-protocol-mark events-protocol-begin
    events-protocol-duplicate events-protocol-join events-protocol-log events-protocol-violation
    typescript loading stepping-through-handlers determinism errors limitations`,
  'protocols.html': `the-protocol-collection using-a-protocol register invariants-and-rules
    invariants-and-rules-ds-logical-clocks invariants-and-rules-ds-causal-broadcast
    invariants-and-rules-ds-chandy-lamport invariants-and-rules-ds-gossip invariants-and-rules-ds-swim
    invariants-and-rules-ds-chord invariants-and-rules-ds-chain-replication invariants-and-rules-ds-abd
    invariants-and-rules-ds-paxos invariants-and-rules-ds-pbft the-protocol-files
    the-protocol-files-single-paxos the-protocol-files-chord-ring changing-a-protocol checkout pictures
    the-rules-in-five-lines settings-actions-and-readouts`,
  'publishing.html': `publishing styling dark-mode colours-and-background colours-and-background---ds-surface
    colours-and-background---ds-text colours-and-background---ds-accent
    colours-and-background---ds-plate colours-and-background---ds-plate-edge
    colours-and-background---ds-leader colours-and-background---ds-follower
    colours-and-background---ds-replica colours-and-background---ds-client
    colours-and-background---ds-owner-1 colours-and-background---ds-ok colours-and-background---ds-idle
    colours-and-background---ds-ink three-colour-recipes width-and-height fonts-and-text-size
    accessibility accessibility-k accessibility- accessibility-r accessibility--2
    where-menus-and-notices-appear rotating-and-cutting 3d-without-a-gpu performance frame-rate
    lazy-loading printing the-readers-place versions-and-caches when-the-network-fails
    content-security-policy content-security-policy-srcrun-json integrity privacy analytics
    analytics-ds-ready analytics-ds-act analytics-ds-end analytics-ds-error looks access speed
    permalinks measuring`,
  'reading-steps.html': `reading-steps cluster write-a-step pace-a-step vote mark-the-words-that-are-playing scrub-a-step
    fill-the-window check-what-the-text-claims put-a-control-in-a-step shop answer-the-reader
    check-the-answers print-the-answers gestures gestures-tap-n2 gestures-swipe-n1-n2 gestures-swipe-n1
    gestures-message-n1n2 gestures-drag-r1 gestures-drag-token-s4 gestures-drag-offset-g2-1
    tapping-a-message beats dragging ring join the-trail what-it-explains
    what-it-explains-ds-cap-theorem what-it-explains-ds-raft-cluster what-it-explains-ds-replication
    what-it-explains-ds-two-phase-commit in-your-own-protocol steps-and-the-keyboard
    steps-and-screen-readers a-small-lesson shop-2 fix when-a-gesture-is-active the-list`,
  'saved-runs.html': `saved-runs save-and-open-a-run permalinks when-a-replay-differs corrected-rules
    pages-written-for-earlier-builds`,
  'script-reference.html': `script-reference tiers arrows-and-captions values scales limits mistakes mistakes-price10
    mistakes-price--10-stock--7 mistakes-log--4-5 mistakes-note-over-ab-price--10`,
  'scripts-with-state.html': `scripts-with-state write-your-first-script the-one-rule the-one-rule-price--10
    the-one-rule-the-sale-beginsbrprice--8 the-one-rule-price10 the-one-rule-now-price--10- layout
    arrows-and-captions values-and-tags values-and-tags-price--10 values-and-tags-price--none
    values-and-tags-price--10-2 values-and-tags-log--4-5 values-and-tags-tokens--3-of-4
    values-and-tags-status--crashed values-and-tags-status--none values-and-tags-role--leader
    values-and-tags-instances--50 values-and-tags-note-over-ab-network--cut a-scale
    participants-and-messages participants-and-messages-actor-ann
    participants-and-messages-participant-db-as-orders-db
    participants-and-messages-participant-d-type-database--as-disk participants-and-messages-box-europe
    participants-and-messages-a-b-write participants-and-messages-b--a-done
    participants-and-messages-b--xa-too-late participants-and-messages-a-a-sort
    participants-and-messages-a-b-write-2 participants-and-messages-a-b-write-3 steps two-endings
    keep-it-readable mistakes-and-limits read-the-state as-a-figure`,
  'sequence-diagrams.html': `sequence-diagrams election legend choosing-what-to-show blocked in-a-figure choosing-the-messages
    labels under-a-script following-a-request controls limits reading-it`,
  'stills.html': `stills-and-clips from-the-command-line from-the-command-line---files-folder
    from-the-command-line---base-url from-the-command-line---width-n from-the-command-line---theme-light
    from-the-command-line---time-t from-the-command-line---out-file from-the-command-line---check
    the-key-moment from-the-menu images-from-a-script clips-from-a-script from-a-page-one-picture
    from-a-page-a-film`,
  'story-reference.html': `story-reference when-the-introduction-plays editing-an-introduction editing-an-introduction-time
    editing-an-introduction-hide what-the-introduction-is-about asking-what-if asking-what-if-readonly
    asking-what-if-sync attribute-values highlights-and-the-camera highlights-and-the-camera-lookn1n2
    highlights-and-the-camera-look highlights-and-the-camera-camerafit
    highlights-and-the-camera-camerastill when-a-reader-acts after-the-end the-menu the-inspector
    buttons real-traces`,
  'system-figures.html': ``,
  'system-replicas.html': `replicas-scaling-and-shards fleet health-checks health-checks-health-interval
    health-checks-health-timeout health-checks-unhealthy-after health-checks-healthy-after
    health-checks-health-check health-checks-probe health-checks-fail-open restarts-and-start-up
    restarts-and-start-up-restart restarts-and-start-up-max-restart restarts-and-start-up-overflow
    restarts-and-start-up-startup restarts-and-start-up-needs restarts-and-start-up-renew no-replicas
    autoscaling scaling autoscaling-autoscale autoscaling-target-load autoscaling-min-replicas
    autoscaling-scale-interval autoscaling-scale-down-after autoscaling-cores contention
    contention-contention contention-coherency shards shards-keys shards-skew shards-2 in-the-picture`,
  'system-traffic.html': `call-policies-admission-and-effects link-policies link-policies-max-backoff
    link-policies-backoff-jitter link-policies-breaker link-policies-breaker-time link-policies-hedge
    link-policies-deadline link-policies-limit link-policies-burst link-policies-priority
    link-policies-outbox part-policies part-policies-order part-policies-shed part-policies-shed-target
    part-policies-shed-interval part-policies-effects part-policies-idempotent shedding
    duplicated-and-lost-writes in-the-picture`,
  'trail.html': ``,
  'upgrading.html': `upgrading stories-and-figures stories-and-figures-ds-cap-theorem
    stories-and-figures-ds-message-queue stories-and-figures-ds-hash-ring
    stories-and-figures-ds-network-partition stories-and-figures-ds-checkout-keep-noteoutbox
    stories-and-figures-single-point-of-failure arguments-of-actions arguments-of-actions-add-key-at25
    arguments-of-actions-request-countfive arguments-of-actions-request-count500 names-and-labels
    mermaid-sequences-and-scripts mermaid-sequences-and-scripts-write mermaid-sequences-and-scripts-n
    mermaid-sequences-and-scripts-destroy mermaid-sequences-and-scripts-auto-pace flowcharts saved-runs
    snippets-and-styles wordpress`,
  'vocabulary.html': `picture-vocabulary picture-vocabulary-b1slot-0 picture-vocabulary-b1-b2lock
    picture-vocabulary-logstray pictures-layers-and-answers pictures-layers-and-answers-draw
    pictures-layers-and-answers-omits pictures-layers-and-answers-iscropped
    pictures-layers-and-answers-follows pictures-layers-and-answers-limit marks-picturebuilder
    marks-picturebuilder-plate marks-picturebuilder-island marks-picturebuilder-wall
    marks-picturebuilder-node marks-picturebuilder-prop marks-picturebuilder-link
    marks-picturebuilder-packet marks-picturebuilder-solid marks-picturebuilder-paint
    marks-picturebuilder-ring marks-picturebuilder-label bodies bodies-machines-ts bodies-cargo-ts
    bodies-signs-ts bodies-playful-ts bodies-role bodies-body bodies-strain bodies-coarse bodies-timer
    bodies-carries bodies-amount ground ground-pillar ground-block ground-terrace ground-causeway
    names-and-labels names-and-labels-badge where-a-label-stands kits kits-server-ring-ts
    kits-log-rail-ts kits-banks-ts kits-mesh-link-ts kits-dial-ts kits-padlock-ts kits-road-ts
    kits-value-card-ts kits-fit-value-ts kits-two-rows-ts kits-tray-ts kits-heap-ts kits-sketch-ts
    2d-renderers`,
  'your-own-protocol.html': `your-own-protocol tutorial-gossip invariants-paxos roles-and-data-a-replicated-register
    markdown-and-the-command-line reference`,
  'your-own-system.html': `your-own-system flow-syntax flow-syntax-a--b--c flow-syntax-a--b-b--c flow-syntax-a--b-c
    flow-syntax-a--b--c-2 flow-syntax-a--b-90--c-10 flow-syntax-a--b-x3 flow-syntax-a--b--c--d
    flow-syntax-a--c-service kinds-of-parts part-settings link-settings link-settings-call
    link-settings-optional link-settings-async link-settings-replication link-settings-telemetry
    link-settings-drawn metrics faults-and-other-actions shop crashes readouts modelling-an-incident
    mermaid-flowcharts what-is-inferred what-is-inferred-abilling-servicebrgo--mysql
    what-is-inferred-worker-1 what-is-inferred-lb----app1--app2 what-is-inferred----failover
    what-is-inferred-worker---consumes-kafka what-is-inferred-db----api----user what-is-inferred-a----b
    what-is-inferred-mermaid-id what-is-inferred-metrics what-is-inferred---90 processes-and-decisions
    large-systems limits troubleshooting figures`,
};

/** The names in the links to the editor. */
export const examples = `authors-guide/pick-a-figure authors-guide/build-on-a-tags-story
    authors-guide/build-on-a-tags-story-2 authors-guide/build-on-a-tags-story-3
    authors-guide/build-on-a-tags-story-4 authors-guide/set-attributes
    authors-guide/write-your-own-story authors-guide/compare-two-diagrams
    authors-guide/show-measured-values authors-guide/add-buttons
    authors-guide/editors-that-strip-unknown-tags challenges/challenges charts/charts-and-sliders
    charts/readouts-over-time charts/comparing-runs charts/sweeping-a-setting charts/changing-an-action
    cookbook/1-the-leader-crashes cookbook/2-a-split-vote cookbook/3-split-brain
    cookbook/4-the-bank-and-the-name-server cookbook/5-the-failover-that-lost-an-order
    cookbook/6-retry-storm cookbook/7-a-consumer-joins cookbook/8-done-twice-or-exactly-once
    cookbook/9-one-more-cache-server cookbook/10-the-hot-key cookbook/11-one-slow-backend
    cookbook/12-the-slow-request-nobody-can-explain cookbook/13-the-consumer-that-fell-behind
    cookbook/14-a-cold-cache cookbook/15-the-outage-that-outlived-its-cause cookbook/16-a-slow-partner
    cookbook/17-a-lost-zone cookbook/18-more-servers-fewer-answers explain/reviewing-a-system
    faults/choosing-what-breaks faults/caption-it faults/compare-two-systems
    faults/break-your-own-system figures/figures figures/change-one-thing
    figures/your-own-keys-on-a-ring figures/use-your-own-names figures/write-your-own
    figures/wait-for-an-event integrations/plain-html integrations/mediawiki
    markdown/markdown-and-site-generators markdown/what-a-fence-can-hold markdown/mermaid-fences
    markdown/reading-steps mermaid-sequences/mermaid-sequence-diagrams
    mermaid-sequences/steps-captions-and-buttons mermaid-sequences/reading-steps
    protocols/using-a-protocol protocols/using-a-protocol-2 protocols/the-protocol-files
    protocols/checkout publishing/three-colour-recipes publishing/three-colour-recipes-2
    publishing/three-colour-recipes-3 publishing/accessibility reading-steps/reading-steps
    reading-steps/pace-a-step reading-steps/put-a-control-in-a-step reading-steps/tapping-a-message
    reading-steps/dragging reading-steps/the-trail reading-steps/a-small-lesson
    scripts-with-state/scripts-with-state scripts-with-state/write-your-first-script
    scripts-with-state/layout scripts-with-state/arrows-and-captions scripts-with-state/values-and-tags
    scripts-with-state/a-scale sequence-diagrams/sequence-diagrams
    sequence-diagrams/choosing-what-to-show sequence-diagrams/choosing-the-messages
    sequence-diagrams/following-a-request system-replicas/replicas-scaling-and-shards
    system-replicas/autoscaling system-replicas/shards system-traffic/part-policies
    your-own-system/your-own-system your-own-system/kinds-of-parts your-own-system/part-settings
    your-own-system/metrics your-own-system/faults-and-other-actions
    your-own-system/faults-and-other-actions-2 your-own-system/mermaid-flowcharts
    your-own-system/processes-and-decisions`.split(/\s+/);
