<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;

/** The pogod-work.toml of pogod:install --remote. */
final class InstallRemoteTest extends TestCase
{
    private const FILE = 'pogod-work.toml';

    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->project->write('.env', "QUEUE_CONNECTION=redis\n");
    }

    public function testWritesOneWorkerWithoutHorizon(): void
    {
        $this->assertStringContainsString('Start your workers with `pogod work`', $this->install());

        $this->assertStringEndsWith(<<<'TOML'
            lists every key.

            [[worker]]
            name = "default"
            command = "php artisan queue:work"
            processes = 1

            TOML, $this->project->read(self::FILE));
        $this->assertAccepted();
    }

    public function testWritesAWorkerForEachPool(): void
    {
        $this->supervise([
            'a b' => ['queue' => ['mail', "it's", 'a b'], 'balance' => 'auto', 'processes' => 7, 'tries' => 3],
            'a-b-mail' => ['queue' => '{a},b', 'timeout' => 0, 'backoff' => [5, 60], 'force' => true],
            '${x}' => ['queue' => "c,no\u{A0}break,\xFF", 'memory' => 512, 'sleep' => 0.5, 'rest' => 1],
            7 => ['balance' => 'simple', 'processes' => 2, 'maxJobs' => 9, 'max_time' => 600, 'nice' => 5],
            'off' => ['processes' => 0],
        ]);

        $this->assertSame(3, substr_count($this->install(), 'No worker takes the jobs of'));

        $this->assertStringEndsWith(<<<'TOML'
            lists every key.

            [budget.a-b]
            max_processes = 5

            [[worker]]
            name = "a-b-mail"
            command = "php artisan queue:work pogod --queue=mail --tries=3 --timeout=60"
            queues = ["mail"]
            processes = 1
            budget = "a-b"

            [[worker]]
            name = "a-b-it's"
            command = "php artisan queue:work pogod --queue='it'\\''s' --tries=3 --timeout=60"
            queues = ["it's"]
            processes = 1
            budget = "a-b"

            [[worker]]
            name = "a-b-mail-2"
            command = "php artisan queue:work pogod --queue='{a},b' --tries=0 --timeout=0 --backoff=5,60 --force"
            queues = ["{a}", "b"]
            processes = 1

            [[worker]]
            name = "$${x}"
            command = "php artisan queue:work pogod --queue=c --tries=0 --timeout=60 --memory=512 --sleep=0.5 --rest=1"
            queues = ["c"]
            processes = 1

            [[worker]]
            name = "7"
            command = "php artisan queue:work pogod --queue=default --tries=0 --timeout=60 --max-jobs=9 --max-time=600"
            queues = ["default"]
            processes = 2
            # Not taken over from Horizon: nice.

            TOML, $this->project->read(self::FILE));
        $this->assertAccepted();
    }

    public function testSupervisorRunsTheJobsOfQueuesThatNeedQuotes(): void
    {
        $queues = ['${HOME}', '$${x', 'it\'s;"é"\\#'];
        $this->supervise([['queue' => $queues]]);
        $this->install();

        $this->project->write('pogod.toml', "[web]\nenabled = false\n[queue]\nauto_create = true\n");
        Workers::addToken($this->project);
        $this->server = new Server($this->project);
        Workers::setUrl($this->project, Workers::urlOf($this->server));
        $this->server->start()->connect();
        $this->project->boot();

        $this->project->write('plain/php', "#!/bin/sh\nPATH=\${PATH#*:} exec " . PlainPhp::command() . ' "$@"');
        chmod("{$this->project->dir}/plain/php", 0o755);
        $supervisor = $this->project->start('pogod work', ['PATH' => "{$this->project->dir}/plain:" . getenv('PATH')]);
        foreach ($queues as $number => $queue) {
            Queue::pushOn($queue, new Step("job-$number", 'succeed'));
        }
        $this->project->await('all jobs have run', fn () => count(Ledger::all()) === count($queues));

        $supervisor->signal(SIGTERM);
        $this->project->await('the supervisor has stopped', fn () => !$supervisor->isRunning());
        $this->assertStringContainsString('supervisor has stopped', $this->project->read('storage/logs/processes.log'));
    }

    public function testReplacesAFileOnlyWithForce(): void
    {
        $this->supervise([['queue' => 'mail']], 'staging');
        $this->install('--horizon-env=staging');
        $written = $this->project->read(self::FILE);
        $this->assertStringContainsString('Nothing was changed', $this->install('--horizon'));

        $this->project->write(self::FILE, "$written# mine\n");
        $this->assertStringContainsString('pogod-work.toml stays as it is', $this->install('--outbox'));
        $refusal = $this->thrownBy(fn () => $this->install('--horizon'))->getMessage();
        $this->assertStringContainsString('another pogod-work.toml already, which --force', $refusal);
        $this->assertSame("$written# mine\n", $this->project->read(self::FILE));

        $this->install('--force');
        $this->assertSame($written, $this->project->read(self::FILE));
        $this->install('--force --no-horizon');
        $this->assertStringNotContainsString('mail', $this->project->read(self::FILE));
        $this->assertSame('', $this->project->read('pogod.toml'));
    }

    public function testStaysWithinTheLimitsOfASupervisor(): void
    {
        $queues = fn (int $count): array => array_map(fn (int $number): string => "q$number", range(1, $count));
        $large = [['processes' => PHP_INT_MAX], ['processes' => 1024, 'balance' => 'simple'], []];
        // The supervisors, how many workers run and how many are comments, and what the installer says.
        $cases = [
            'processes' => [$large, 3, 0, 'at most 1024 processes'],
            'workers' => [[['queue' => $queues(102), 'balance' => 'auto', 'processes' => 2000]], 100, 2, 'comments'],
            'queues' => [array_fill(0, 17, ['queue' => $queues(64)]), 16, 1, 'comments'],
            'queues of one' => [[['queue' => $queues(65)], []], 1, 1, 'comments'],
            'none runs' => [[['processes' => 0]], 1, 0, 'One process runs queue:work'],
        ];

        foreach ($cases as $name => [$supervisors, $running, $comments, $remark]) {
            $this->supervise($supervisors);
            $this->assertStringContainsString($remark, $this->install('--force'), $name);

            $toml = $this->project->read(self::FILE);
            $this->assertSame($running, substr_count($toml, "\n[[worker]]"), $name);
            $this->assertSame($comments, substr_count($toml, "\n# [[worker]]"), $name);
            $this->assertAccepted();
        }
    }

    /** `pogod work` looks for the node's address only after it has checked its file, and starts nothing without. */
    private function assertAccepted(): void
    {
        $this->assertStringContainsString('POGOD_URL is not set', $this->project->run('pogod work 2>&1 || true'));
    }

    /** @param array<array-key, array<string, mixed>> $supervisors */
    private function supervise(array $supervisors, string $environment = 'production'): void
    {
        $horizon = ['environments' => [$environment => $supervisors]];
        $this->project->write('config/horizon.php', '<?php return ' . var_export($horizon, true) . ';');
    }

    private function install(string $options = ''): string
    {
        return $this->project->run(PlainPhp::command() . " artisan pogod:install --remote $options");
    }
}
