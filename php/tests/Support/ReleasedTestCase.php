<?php

declare(strict_types=1);

namespace Pogod\Tests\Support;

use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\TestCase;
use Pogod\Tests\Directory;
use Pogod\Tests\Server;

/**
 * Today's package and node finish the work that the package of each release has begun. See ../released/README.md.
 *
 * With SAVE_RELEASE and SAVE_FROM, a release's number and its built sources, the test first makes that one's archive.
 */
abstract class ReleasedTestCase extends TestCase
{
    /** The first release whose package has stored something. */
    protected const FIRST = '0.2';

    /** The directory of the archives. */
    protected const FOLDER = '';

    /** The lines that the application notes before the upgrade, by the first release that has them. */
    protected const BEFORE = [];

    /** The same for those after the upgrade. */
    protected const AFTER = [];

    private const STEPS_BEFORE = [
        '0.4' => ['sleeps: step', 'waits: step', 'fails: step'],
        '0.6' => ['early: runs', 'kept: runs', 'card: tried', 'card: tried', 'van: tried'],
    ];

    private const STEPS_AFTER = [
        '0.4' => [
            'sleeps: {"to":"zoë","sum":1.5,"none":null}',
            'waits: ["stored",{"early":true},{"late":true}]',
            'fails: "paid"',
        ],
        '0.6' => [
            'late: runs',
            'gathers: {"a":"early","b":"late"}',
            'again: runs',
            'mourns: {"a":"kept","b":"again"}',
            'card: RuntimeException: no funds',
            'van: tried',
            'van: "shipped"',
            'result: "early"',
        ],
    ];

    protected Directory $project;
    protected Server $server;
    protected string $release;

    private string $program;

    /** Each release in the manual's table must have an archive. */
    public static function releases(): iterable
    {
        $table = file_get_contents(dirname(__DIR__, 3) . '/docs/details/upgrades.md');
        preg_match_all('/^\| (\d+\.\d+) \|/m', $table, $rows);

        foreach (getenv('SAVE_RELEASE') ? [getenv('SAVE_RELEASE')] : $rows[1] as $release) {
            if (version_compare($release, static::FIRST, '>=')) {
                yield "of $release" => [$release];
            }
        }
    }

    #[DataProvider('releases')]
    public function testWorkOfAReleaseIsFinished(string $release): void
    {
        $this->release = $release;
        $archive = escapeshellarg(static::FOLDER . "/$release.tar.gz");
        if (getenv('SAVE_RELEASE')) {
            $this->save(getenv('SAVE_FROM'), $archive);
        }

        $this->open($this->application(null), 'pogod');
        $this->project->write('upgraded', '');
        $this->project->run("tar -xzmf $archive");
        $this->pogod('restore --paused=false pogod.backup');
        $this->server->start('POGOD_WEB_ENABLED=false pogod serve');

        $this->finish();
        $this->pogod('queue run default --all --yes');
        $this->project->await('all jobs have ended', fn () => $this->jobs('pending', 'reserved', 'delayed') === 0);

        $this->assertNoted(static::AFTER, self::STEPS_AFTER);
        $this->assertSame([0, 0], [$this->jobs('failed'), $this->queues()['failed']['pending'] ?? 0]);
    }

    protected function tearDown(): void
    {
        ($this->project ?? null)?->close();
    }

    /** Returns a new copy of the application, with the packages of those sources, or else with today's. */
    abstract protected function application(?string $sources): Directory;

    /** Leaves work in every state. Returns the files that the application itself needs to finish it. */
    abstract protected function begin(): array;

    /** Sends the signals, retries what has failed, and sweeps the outbox. */
    abstract protected function finish(): void;

    protected function has(string $release): bool
    {
        return version_compare($this->release, $release, '>=');
    }

    protected function pogod(string $arguments): string
    {
        return $this->server->run("$this->program $arguments");
    }

    /** @return list<string> */
    protected function noted(): array
    {
        return array_filter(explode("\n", $this->project->read('noted')));
    }

    protected function runSchedule(string $name): void
    {
        $id = trim($this->pogod("cron run $name"));
        $history = fn () => $this->pogod("cron history $name");

        $this->project->await('the run has gone well', fn () => preg_match("/$id .* ok /", $history()));
    }

    protected function awaitRest(): void
    {
        $this->project->await('no job runs', fn () => $this->jobs('pending', 'reserved') === 0);
    }

    /** From here on, new jobs stay ready. */
    protected function stopWorkers(): void
    {
        $this->awaitRest();
        $this->server->process->stop(60);
        $this->project->replace('pogod.toml', 'processes = 1 # of jobs', 'processes = 0');
        $this->server->start("$this->program serve");
    }

    /** Leaves two rows in the outbox. The node has the job of the first, as if its sweeper had died too early. */
    protected function leaveRows(string $script, string $sweep, string $database): void
    {
        $withoutNode = fn (string $name) => $this->server->run("POGOD_SOCKET=none $this->program php $script $name");

        $withoutNode('pushed');
        $this->project->run("cp $database unswept");
        $this->pogod("php $sweep");
        $this->project->run("mv unswept $database");

        $withoutNode('unpushed');
    }

    private function open(Directory $project, string $program): void
    {
        [$this->project, $this->server, $this->program] = [$project, new Server($project), $program];
        $project->write('release', $this->release);
    }

    private function save(string $sources, string $archive): void
    {
        $this->open($this->application($sources), escapeshellarg("$sources/bin/pogod"));
        $this->server->start("$this->program serve");
        $files = implode(' ', ['pogod.backup', ...$this->begin()]);
        $this->assertNoted(static::BEFORE, self::STEPS_BEFORE);

        $this->pogod('backup pogod.backup');
        $this->project->close();

        $places = '-e "$HOME/" -e ' . escapeshellarg(dirname(__DIR__, 3));
        $this->assertSame('', $this->project->run("grep -rlF $places $files || true"), 'They have your paths.');
        $this->project->run("tar --owner=0 --group=0 --numeric-owner --sort=name -czf $archive $files");
    }

    private function queues(): array
    {
        return array_column(json_decode($this->pogod('status --json'), true)['queues'], null, 'queue');
    }

    /** Leaves out Symfony's failure transport, which has no worker. */
    private function jobs(string ...$states): int
    {
        $queues = array_diff_key($this->queues(), ['failed' => true]);

        return array_sum(array_map(fn (string $state) => array_sum(array_column($queues, $state)), $states));
    }

    /** @param array<string, list<string>> ...$tables */
    private function assertNoted(array ...$tables): void
    {
        $expected = [];
        foreach ($tables as $table) {
            foreach (array_filter($table, $this->has(...), ARRAY_FILTER_USE_KEY) as $lines) {
                array_push($expected, ...$lines);
            }
        }

        $this->assertEqualsCanonicalizing($expected, $this->noted(), $this->pogod('queue failed default'));
    }
}
