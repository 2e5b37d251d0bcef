<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Str;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;

final class InstallHorizonTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->project->write('.env', "QUEUE_CONNECTION=redis\n");
    }

    /** Horizon 5 starts the same jobs with these supervisors. */
    public function testSlowQueueHoldsUpOnlyTheQueuesThatAreNotBalanced(): void
    {
        $this->supervise([
            ['balance' => 'auto', 'queue' => 'auto-mail,auto-imports', 'processes' => 2],
            ['balance' => 'simple', 'queue' => 'simple-mail,simple-imports', 'processes' => 2],
            ['balance' => false, 'queue' => 'false-mail,false-imports', 'processes' => 2, 'minProcesses' => 2],
        ]);
        $this->installAndServe();

        foreach (['auto' => 1, 'simple' => 1, 'false' => 2] as $balance => $processes) {
            $this->push("$balance-imports", 'wait', 'wait', 'wait');
            $this->project->await('imports run', fn () => count(Ledger::of("$balance-imports")) >= $processes);
        }
        foreach (['false', 'auto', 'simple'] as $balance) {
            $this->push("$balance-mail", 'succeed');
        }
        $this->project->await('two mails are sent', fn () => Ledger::of('auto-mail') && Ledger::of('simple-mail'));

        $this->assertEquals(
            ['auto-imports' => 1, 'auto-mail' => 1, 'simple-imports' => 1, 'simple-mail' => 1, 'false-imports' => 2],
            array_map(count(...), Ledger::all()),
        );
        Ledger::add('gate', 'open');
        $this->project->await('the last mail is sent', fn () => Ledger::of('false-mail'));
    }

    public function testOneProcessRunsOneJobAtATimeThroughAReload(): void
    {
        $this->supervise([['queue' => 'books,later', 'processes' => 1]]);
        $this->installAndServe();
        $this->push('books', 'wait', 'succeed');
        $this->project->await('the first job runs', fn () => Ledger::of('books'));

        // The new process prefers books, so a job of the later queue shows that it has got none from there.
        $this->server->run('pogod php reload');
        $this->push('later', 'succeed');
        $this->project->await('the new process works', fn () => Ledger::of('later'));

        $this->assertSame(['wait'], Ledger::of('books'));
        Ledger::add('gate', 'open');
        $this->project->await('the second job runs', fn () => Ledger::of('books') === ['wait', 'succeed']);
    }

    public function testDividesTheProcesses(): void
    {
        $range = ['queue' => ['a', 'b'], 'minProcesses' => 3, 'maxProcesses' => 11];
        // The supervisor, and the name, processes and max_processes or budget of each worker.
        $cases = [
            'auto' => [['balance' => 'auto'] + $range, 'auto-a 3 auto', 'auto-b 3 auto'],
            'simple' => [['balance' => 'simple'] + $range, 'simple-a 6', 'simple-b 5'],
            'false' => [['balance' => false] + $range, 'false 3 11'],
            'unsaid' => [['processes' => '4'], 'unsaid 1 4'],
            'tight' => [['balance' => 'auto', 'maxProcesses' => 5] + $range, 'tight-a 3', 'tight-b 2'],
            'off' => [['maxProcesses' => 0, 'queue' => 'c'] + $range, 'off 0'],
            'bare' => [['balance' => 'auto'], 'bare 1'],
            'each' => [['balance' => 'simple', 'queue' => 'a,c,7'], 'each-a 1', 'each-c 1', 'each-7 1'],
            'lend' => [['balance' => 'auto', 'queue' => 'd,e', 'processes' => 3], 'lend-d 1 lend', 'lend-e 1 lend'],
            'snake' => [['min_processes' => 2, 'max-processes' => 8], 'snake 2 8'],
            'later' => [['maxProcesses' => 8, 'processes' => 1], 'later 1'],
            'unset' => [['maxProcesses' => null], 'unset 0'],
            'huge' => [['maxProcesses' => 99999], 'huge 1 1024'],
        ];
        $this->supervise(array_map(fn (array $case) => $case[0], $cases));

        $this->install();

        $toml = $this->project->read('pogod.toml');
        $worker = '/worker]]\nname = "(\S+)".*?\nprocesses = (\d+)\n(?:(?:max_processes = |budget = ")(\w+))?/s';
        preg_match_all($worker, $toml, $workers, PREG_SET_ORDER);
        $this->assertSame(
            collect($cases)->flatMap(fn (array $case) => array_slice($case, 1))->all(),
            array_map(fn (array $found) => implode(' ', array_slice($found, 1)), $workers),
        );
        preg_match_all('/budget\.(\w+)]\nmax_processes = (\d+)/', $toml, $budgets);
        $this->assertSame(['auto' => '11', 'lend' => '3'], array_combine($budgets[1], $budgets[2]));
        preg_match_all('/queue\."(\w+)"]\n.*\nconcurrency = 1 /', $toml, $oneAtATime);
        $this->assertSame(['c', '7'], $oneAtATime[1]);
        $this->project->run('pogod config check');
    }

    public function testTypicalFileGetsOneRemark(): void
    {
        $this->configure([
            'waits' => ['redis:default' => 60],
            'defaults' => ['s' => ['queue' => ['mail', 'feed'], 'balance' => 'auto', 'timeout' => 300, 'nice' => 5]],
            'environments' => [
                'local' => ['s' => ['maxProcesses' => 1]],
                'prod*' => ['s' => ['maxProcesses' => 10, 'tries' => 3, 'backoff' => [5, 60], 'balanceCooldown' => 3]],
            ],
        ]);
        $without = $this->project->copy()->run('pogod php artisan pogod:install --queue-only --no-horizon');

        $added = array_diff(explode("\n", $this->install()), explode("\n", $without));

        $remarks = implode("\n", preg_grep('/:\s*$/', $added, PREG_GREP_INVERT)); // without headings
        $this->assertMatchesRegularExpression('/^.*environment production.*$/', $remarks);
        $this->assertStringContainsString(<<<'TOML'
            [[worker]]
            name = "s-feed"
            script = "queue-worker.php"
            queues = ["feed"]
            memory_limit = -1
            work_ahead = "auto"
            processes = 1
            budget = "s"
            env = { QUEUE_TRIES = "3", QUEUE_BACKOFF = "5,60" }
            # Not taken over from Horizon: nice.

            [queue."mail"]
            visibility_timeout = "300s"

            [queue."feed"]
            visibility_timeout = "300s"
            TOML, $this->project->read('pogod.toml'));
    }

    public function testKeepsTheMeaningOfHorizonsSettingsOrSaysSo(): void
    {
        $this->project->write('config/queue.php', <<<'PHP'
            <?php return ['default' => env('QUEUE_CONNECTION'), 'connections' => [
                'redis' => ['driver' => 'redis', 'queue' => '{shop}'],
                'slow' => ['driver' => 'redis', 'queue' => 'reports'],
            ]];
            PHP);
        // The defaults, the environment, and what the worker has.
        $cases = [
            'bare' => [[], [], '"{shop}"] memory_limit = -1 work_ahead = "auto" processes = 1 '
                . 'env = { QUEUE_TRIES = "0" }'],
            'slow' => [[], ['connection' => 'slow', 'queue' => []], '["reports"]'],
            'older' => [['maxProcesses' => 1], ['processes' => 10], 'max_processes = 10 '],
            'newer' => [['processes' => 8], ['maxProcesses' => 1], 'processes = 1 env'],
            'tries' => [['tries' => 1], ['max_tries' => '5', 'max_jobs' => 9], 'jobs = 9 env = { QUEUE_TRIES = "5"'],
            'unset' => [['tries' => 3], ['tries' => null], 'QUEUE_TRIES = "0"'],
            'rest' => [[], ['memory' => 0, 'sleep' => 0.5, 'force' => true], '"0", QUEUE_SLEEP = "0.5", QUEUE_FORCE'],
            'delay' => [[], ['delay' => 5, 'max_time' => 60, 'nice' => 0], '"0" } # Not taken over from Horizon: maxT'],
            'lists' => [['queue' => ['a', 'b']], ['queue' => ['c']], '["c", "b"]'],
            'names' => [[], ['queue' => 'reports, x,a/b', 'timeout' => 600], '["reports"]'],
            7 => [[], ['queue' => 'c', 'timeout' => 900, 'processes' => 0], 'processes = 0'],
        ];
        $this->configure([
            'waits' => ['redis:default' => 60],
            'defaults' => array_map(fn (array $case) => $case[0] + ['connection' => 'redis'], $cases),
            'environments' => ['production' => array_map(fn (array $case) => $case[1], $cases)],
        ]);

        $said = $this->install('--horizon');

        $toml = strtr($this->project->read('pogod.toml'), "\n", ' ');
        foreach ($cases as $name => [, , $expected]) {
            $worker = Str::before(Str::after($toml, "name = \"$name\""), '[[worker]]');
            $this->assertStringContainsString($expected, $worker, (string) $name);
        }
        $this->assertStringContainsString('[queue."c"] visibility_timeout = "60s"', $toml);
        $this->assertStringContainsString('[queue."reports"] visibility_timeout = "600s"', $toml);
        $this->assertMatchesRegularExpression('/jobs of " x".*jobs of "a\/b".*had a queue reports/s', $said);
        $this->assertStringContainsString('POGOD_DEFAULT_QUEUE={shop}', $this->project->read('.env'));
        $this->install('--horizon');
        $this->project->run('pogod config check');
    }

    public function testWritesNoFileWithoutWorkersAndNoNameTwice(): void
    {
        $balanced = ['balance' => 'simple', 'queue' => ['b', 'c']];
        $supervisors = ['a b' => [], 'a-b' => [], 'a' => $balanced, '' => [], 'x' . str_repeat('é', 63) => $balanced];
        $this->configure(['defaults' => null, 'environments' => ['local' => [], 'prod' => $supervisors]]);

        $refusal = fn (string $options): string => $this->thrownBy(fn () => $this->install($options))->getMessage();
        $this->assertStringContainsString('--horizon-env: local, prod.', $refusal('--horizon'));
        $this->assertStringContainsString('local has no supervisor', $refusal('--horizon --horizon-env=local'));
        $this->assertSame('', $this->project->read('pogod.toml'));

        $this->install('--horizon --horizon-env=prod');
        $this->assertStringContainsString('7 workers', $this->project->run('pogod config check'));
    }

    public function testConvertsWaits(): void
    {
        $supervisors = [
            ['queue' => 'high,low'],
            ['queue' => 'mail,feed,7,a.b,never,shared', 'balance' => 'auto'],
            ['queue' => 'shared,slow', 'balance' => 'simple', 'connection' => 'other'],
            ['queue' => 'plain,null,text,minus', 'balance' => 'simple'],
        ];
        $this->configure([
            'environments' => ['production' => array_map(fn ($one) => $one + ['connection' => 'redis'], $supervisors)],
            'waits' => [
                'redis:high,low' => 90, 'redis:high' => 5, // Horizon reads only the first
                'redis:mail,feed' => 120, 'redis:mail' => '300', 'redis:7' => 0.5, 'redis:a.b' => 10,
                'redis:never' => 0, 'redis:shared' => 0, 'other:shared' => 30, 'other:slow' => 1e30,
                'redis:null' => null, 'redis:text' => 'soon', 'redis:minus' => -1,
                'redis:elsewhere$1' => 0, 'redis:no name' => 5,
            ],
        ]);

        $this->assertStringContainsString('A wait in slow counts as long after a day', $this->install());
        $this->assertStringContainsString(
            "\nwait = \"60s\"\n" . 'queue_waits = { "high" = "90s", "low" = "90s", "mail" = "300s", "feed" = "120s", '
                . '"7" = "1s", "a.b" = "10s", "never" = "0s", "shared" = "30s", "slow" = "86400s", '
                . '"elsewhere$1" = "0s" }' . "\n",
            $this->project->read('pogod.toml'),
        );
        $this->project->run('pogod config check');
    }

    public function testTrimOnlyRaisesTheAgeOfCompletedJobs(): void
    {
        foreach ([[60, 7], [0, 7], [null, 7], [10081, 8], ['43200', 30], [PHP_INT_MAX, 365]] as [$minutes, $days]) {
            $trim = ['completed' => $minutes, 'recent' => 99999, 'failed' => 60, 'monitored' => 99999];
            $this->configure(['environments' => ['production' => [[]]], 'trim' => $trim]);

            $this->assertSame($days > 7, str_contains($this->install('--force'), 'only within max_completed'));
            $toml = $this->project->read('pogod.toml');
            preg_match_all('/^retain_completed = "(\w+)"/m', $toml, $found);
            $this->assertSame($days > 7 ? ["{$days}d"] : [], $found[1]);
            $this->assertStringContainsString("\nwait = \"60s\"\n", $toml);
            $this->assertStringNotContainsString('retain_failed', $toml);
        }
        $this->project->run('pogod config check');
    }

    public function testSaysWhatToWriteForARemoteNode(): void
    {
        $this->configure([
            'environments' => ['production' => [['connection' => 'redis']]],
            'waits' => ['redis:default' => 90],
            'trim' => ['completed' => 43200, 'failed' => 60],
        ]);

        $said = $this->install('--remote');

        $this->assertStringMatchesFormat('%A[notices]%Swait = "60s" and queue_waits = { "default" = "90s" }%A', $said);
        $this->assertStringMatchesFormat('%A[queue]%Sretain_completed = "30d"%A', $said);
        $this->assertSame('', $this->project->read('pogod.toml'));
    }

    /** @param array<array-key, array<string, mixed>> $supervisors */
    private function supervise(array $supervisors): void
    {
        $this->configure(['environments' => ['production' => $supervisors]]);
    }

    /** @param array<string, mixed> $horizon */
    private function configure(array $horizon): void
    {
        $this->project->write('config/horizon.php', '<?php return ' . var_export($horizon, true) . ';');
    }

    private function install(string $options = ''): string
    {
        return $this->project->run("pogod php artisan pogod:install --queue-only $options");
    }

    private function installAndServe(): void
    {
        $this->install();
        $this->server = (new Server($this->project))->start()->connect();
        $this->project->boot();
    }

    /** The jobs have their queue's name in the ledger. */
    private function push(string $queue, string ...$plans): void
    {
        Queue::bulk(array_map(fn (string $plan) => new Step($queue, $plan, timeout: 600), $plans), queue: $queue);
    }
}
