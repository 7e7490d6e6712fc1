/** Fragments that the page uses in several places. */
const MACROS = `{% macro details(output, isOpen) %}
{% if output.message %}<p class="message">{{ output.message }}</p>{% endif %}
{% if output.hint %}<p class="hint">{{ output.hint }}</p>{% endif %}
{% if output.stderr %}<h4>stderr</h4><pre class="stream"><span>{{ output.stderr }}</span></pre>{% endif %}
{% if output.stdout %}<h4>stdout</h4><pre class="stream"><span>{{ output.stdout }}</span></pre>{% endif %}
{% if output.fields %}<details{{ ' open' if isOpen }}><summary>result</summary><pre>{{ output.fields }}</pre></details>{% endif %}
{% endmacro %}
{% macro body(result) %}
{% if result.output %}
{{ details(result.output, not result.isFailure and not result.output.stdout) }}
{% else %}
<p class="where">Output omitted to limit the size of the report.</p>
{% endif %}
{% for item in result.items %}
<details class="loop"{{ ' open' if item.isFailure }}><summary><span class="badge {{ item.status }}">{{ item.status }}</span> <span class="item">item={{ item.label }}</span>{% if item.delegate %} on {{ item.delegate }}{% endif %}</summary>{{ details(item.output, not item.isFailure) }}</details>
{% endfor %}
{% if result.itemsLeftOut %}<p class="where">{{ result.itemsLeftOut }} more items omitted.</p>{% endif %}
{% if result.change %}<p class="where"><a href="#{{ result.change }}">What changed</a></p>{% endif %}
<details><summary>timing{% if result.turns.length < result.count %} of {{ result.turns.length }} hosts{% endif %}</summary><table class="turns"><tr><th>Host<th>Started (UTC)<th>Ended<th>Duration
{% for turn in result.turns %}<tr>{% for text in turn %}<td>{{ text }}{% endfor %}{% endfor %}</table></details>
{% endmacro %}
{% macro failureList(title, results) %}
{% if results.length %}
<section>
  <h2>{{ title }} <small>{{ results | sum('count') }}</small></h2>
  {% for result in results %}
  <article class="failure {{ result.status }}" id="{{ result.id }}">
    <h3>{{ result.hosts if result.count == 1 else result.count ~ ' hosts' }} <span class="badge {{ result.status }}">{{ result.status }}</span></h3>
    <p class="where">{{ result.task }} <code>{{ result.at }}</code></p>
    {% if result.exampleHost and result.output %}<h4>output of {{ result.exampleHost }}</h4>{% endif %}
    {{ body(result) }}
    {% if result.count > 1 %}<p class="names">{% for name in result.hosts.split(' ') %}<span>{{ name }}</span> {% endfor %}</p>{% endif %}
  </article>
  {% endfor %}
</section>
{% endif %}
{% endmacro %}
`;

/** A nunjucks template. It is a constant because it then ends up in the bundle. */
export const TEMPLATE = `${MACROS}<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>{{ verdict.text }}: {{ title }}</title>
<style>{{ style | safe }}</style>
</head>
<body>
<header>
  <div class="head">
    <h1>{{ title }}</h1>
    <span class="verdict {{ verdict.kind }}">{{ verdict.text }}</span>
  </div>
  <dl class="facts">
    {% for name, value in facts %}
    <div><dt>{{ name }}</dt><dd>{{ value }}</dd></div>
    {% endfor %}
  </dl>
  {% if arguments.length %}
  <details><summary>arguments</summary><dl class="arguments">{% for name, value in arguments %}<dt>{{ name }}</dt><dd>{{ value }}</dd>{% endfor %}</dl></details>
  {% endif %}
  {% if recap.length %}
  <ul class="totals">
    {% for total in totals %}
    <li class="{{ total.name }}{{ ' none' if total.count == 0 }}"><b>{{ total.count }}</b> {{ total.name }}</li>
    {% endfor %}
  </ul>
  {% endif %}
</header>
<main>
{% if stopped %}
<section>
  <h2>Stopped</h2>
  <article class="failure"><p class="message">{{ stopped.message }}</p>{% if stopped.lines %}<pre>{{ stopped.lines }}</pre>{% endif %}</article>
</section>
{% endif %}
{{ failureList('Failures', failures) }}
{% if warnings.length %}
<section>
  <h2>Warnings <small>{{ warnings.length }}</small></h2>
  <ul class="warnings">
    {% for warning in warnings %}
    <li>{{ warning }}</li>
    {% endfor %}
  </ul>
</section>
{% endif %}
{% if plays.length %}
<section>
  <h2>Hosts and tasks</h2>
  {% for play in plays %}
  <h3 class="play">{{ play.name }} <code>{{ play.at }}</code> <span class="time">{{ play.time }}</span>{% if play.note %} <span class="note">{{ play.note }}</span>{% endif %}</h3>
  {% if play.tasks.length %}
  <div class="scroll">
  <table class="grid{{ ' counted' if play.isCounted }}">
    <thead><tr><th scope="col">Task</th><th scope="col" class="took">Duration</th>{% for column in play.columns %}<th scope="col" class="name" title="{{ column }}"><span>{{ column }}</span></th>{% endfor %}<th class="rest"></th></tr></thead>
    <tbody>
    {% for task in play.tasks %}
    <tr><th scope="row" title="{{ task.at }}">{% if task.handler %}<span class="note">handler</span> {% endif %}<a href="#{{ task.id }}">{{ task.title }}</a></th><td class="took"><i style="width:{{ task.percent }}%"></i><span>{{ task.duration }}</span></td>
    {%- for cell in task.cells %}{% if cell %}<td class="{{ cell.status }}" title="{{ cell.title }}"><a href="#{{ cell.link }}">{{ cell.glyph }}</a></td>{% else %}<td></td>{% endif %}{% endfor %}<td class="rest"></td></tr>
    {% endfor %}
    </tbody>
  </table>
  </div>
  {% endif %}
  {% endfor %}
  {% if plays | rejectattr('isCounted') | length %}
  <p class="legend"><span class="ok">·</span> ok <span class="changed">●</span> changed <span class="skipped">–</span> skipped <span class="failed">✕</span> failed <span class="unreachable">!</span> unreachable <span class="ignored">~</span> ignored <span class="rescued">↺</span> rescued <span class="unknown">?</span> unknown</p>
  {% endif %}
</section>
{% endif %}
{{ failureList('Ignored and rescued', tolerated) }}
{% if changes.length %}
<section>
  <h2>Changes <small>{{ changes.length }}</small></h2>
  {% for change in changes %}
  <details class="change" id="{{ change.id }}" open>
    <summary><b>{{ change.task }}</b>{% if change.item %} <span class="item">item={{ change.item }}</span>{% endif %} <code>{{ change.at }}</code>
      <span class="hosts">{{ change.hosts }}</span></summary>
<pre class="diff">{% for line in change.lines %}<span class="{{ line.tone }}">{{ line.text }}</span>{% endfor %}</pre>
  </details>
  {% endfor %}
</section>
{% endif %}
{% if plays.length %}
<section>
  <h2>Output</h2>
  {% for play in plays %}
  {% if play.tasks.length %}<h3 class="play">{{ play.name }}</h3>{% endif %}
  {% for task in play.tasks %}
  <details class="task">
    <summary><b>{{ task.title }}</b> <span class="item">{{ task.action }}</span>{% if task.handler %} <span class="note">handler</span>{% endif %}{% for tag in task.tags %} <span class="note">#{{ tag }}</span>{% endfor %}</summary>
    <p class="where" id="{{ task.id }}"><code>{{ task.at }}</code> started {{ task.started }} UTC, took {{ task.duration }}</p>
    {% for result in task.results %}
    {% if result.isFailure %}
    <p class="result"><a class="badge {{ result.status }}" href="#{{ result.id }}">{{ result.status }}</a> {{ result.hosts if result.count == 1 else result.count ~ ' hosts' }}</p>
    {% else %}
    <div class="result" id="{{ result.id }}"><span class="badge {{ result.status }}">{{ result.status }}</span> {% if result.count > 1 %}<b>{{ result.count }} hosts:</b> {% endif %}{{ result.hosts }}
    {{ body(result) }}</div>
    {% endif %}
    {% endfor %}
  </details>
  {% endfor %}
  {% endfor %}
</section>
{% endif %}
{% if recap.length %}
<section>
  <h2>Recap</h2>
  <div class="scroll long">
  <table class="recap">
    <thead><tr><th scope="col">Host</th>{% for counter in counters %}<th scope="col">{{ counter }}</th>{% endfor %}</tr></thead>
    <tbody>
    {% for row in recap %}
    <tr{{ ' class=bad' if row.bad }}><th scope="row">{{ row.host }}{% if row.facts.all %}<details><summary>{{ row.facts.summary or 'facts' }}</summary><pre>{{ row.facts.all }}</pre></details>{% elif row.facts %} <small>{{ row.facts.summary }}</small>{% endif %}</th>{% for count in row.counts %}<td class="{{ counters[loop.index0] if count else 'none' }}">{{ count }}</td>{% endfor %}</tr>
    {% endfor %}
    </tbody>
  </table>
  </div>
</section>
{% endif %}
</main>
</body>
</html>
`;
