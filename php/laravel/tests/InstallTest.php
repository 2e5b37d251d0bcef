<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Foundation\Application;
use Illuminate\Support\Str;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;

final class InstallTest extends TestCase
{
    private const OF_STEPS = "POGOD_STEPS_STRICT=true\nPOGOD_STEPS_ENCRYPT=true\n";

    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->configureCache("'file'");
    }

    public function testRunsTwiceAndReplacesNothingUnasked(): void
    {
        $this->thrownBy(fn () => $this->install('--horizon'));
        $this->thrownBy(fn () => $this->install('--reverb'));
        $this->assertSame('', $this->project->read('pogod.toml'));

        $this->install();
        $files = $this->project->run('cat .env .gitignore pogod.toml');
        $this->install();

        $this->project->write('pogod.toml', '# mine');
        $this->thrownBy($this->install(...));
        $this->assertSame('# mine', $this->project->read('pogod.toml'));

        $this->install('--force');
        $this->assertSame($files, $this->project->run('cat .env .gitignore pogod.toml'));
    }

    public function testAllowsOnlyTheFrontControllerAndNamesTheOtherScripts(): void
    {
        $this->project->run('mkdir -p public && touch public/index.php public/legacy.php');

        $this->assertMatchesRegularExpression('~\[web\] scripts.* legacy\.php~s', $this->install());
        $this->assertStringContainsString('scripts = ["index.php"]', $this->project->read('pogod.toml'));
    }

    public function testTellsHowToOpenTheDashboard(): void
    {
        $this->assertMatchesRegularExpression('~dashboard is at /pogod .*operatePogod~s', $this->install());

        $define = fn (string $gate) => "<?php Illuminate\Support\Facades\Gate::define('$gate', fn () => true);";
        $this->project->write('routes/web.php', $define('viewHorizon'));
        $this->assertStringContainsString('viewHorizon does not open', $this->install());
        $this->project->write('routes/web.php', $define('viewPogod'));
        $this->assertStringNotContainsString('Gate::define', $this->install());
    }

    public function testKeepsSecretThatCachedConfigurationHides(): void
    {
        $this->project->run('pogod php artisan config:cache && echo REVERB_APP_SECRET=mine >>.env');
        $this->project->run('pogod php artisan pogod:install || :');

        $this->assertStringContainsString('REVERB_APP_SECRET=mine', $this->project->read('.env'));
    }

    public function testLeavesAnotherBroadcasterAlone(): void
    {
        $this->project->write('.env', 'BROADCAST_CONNECTION=ably');
        $this->install();

        $this->assertSame(
            "BROADCAST_CONNECTION=ably\nQUEUE_CONNECTION=pogod\n" . self::OF_STEPS . "DB_TRANSACTION_MODE=IMMEDIATE\n",
            $this->project->read('.env'),
        );
    }

    public function testChangesOnlyTheValuesInEnv(): void
    {
        $lines = [
            '# QUEUE_CONNECTION=redis' => null,
            'export QUEUE_CONNECTION="sync" # for now' => 'export QUEUE_CONNECTION=pogod # for now',
            "NOTE=\"say \\\"\r\nQUEUE_CONNECTION=sync\r\n\"" => null,
            'OLD_QUEUE_CONNECTION=sync' => null,
            "  QUEUE_CONNECTION = 'sync'" => '  QUEUE_CONNECTION = pogod',
            '"BROADCAST_CONNECTION"=log' => '"BROADCAST_CONNECTION"=pogod',
            'REVERB_APP_ID= # none' => 'REVERB_APP_ID=laravel # none',
            'export REVERB_APP_KEY="key"' => null,
            "REVERB_APP_SECRET='a \$1'" => null,
        ];
        $this->project->write('.env', implode("\r\n", array_keys($lines)));
        $this->project->write('.gitignore', "/.pogod\r\n\r\n/vendor");
        $expected = collect($lines)->map(fn ($new, $old) => $new ?? $old)->implode("\r\n");
        $expected .= "\r\nPOGOD_STEPS_STRICT=true\r\nPOGOD_STEPS_ENCRYPT=true";

        foreach (['once', 'twice'] as $run) {
            $this->install();

            $this->assertSame("$expected\r\nDB_TRANSACTION_MODE=IMMEDIATE\r\n", $this->project->read('.env'), $run);
            $this->assertSame("/.pogod\r\n\r\n/vendor\r\n/storage/*.key\r\n", $this->project->read('.gitignore'), $run);
        }
        $this->assertSame('a $1', $this->project->read('storage/pogod-laravel.key'));
    }

    public function testTakesOverHorizonsRangeOfProcesses(): void
    {
        $range = ['queue' => ['a', 'b'], 'minProcesses' => 3, 'maxProcesses' => 10];
        $cases = [
            'auto' => [['balance' => 'auto'] + $range, '6', '10'],
            'simple' => [['balance' => 'simple'] + $range, '10', ''],
            'false' => [['balance' => false] + $range, '3', '10'],
            'unsaid' => [['processes' => '4'], '1', '4'],
            'tight' => [['balance' => 'auto', 'maxProcesses' => 5] + $range, '5', ''],
            'off' => [['maxProcesses' => 0] + $range, '0', ''],
            'bare' => [['balance' => 'auto'], '1', ''],
            'each' => [['balance' => 'simple', 'queue' => 'a,b,c'], '3', ''],
            'snake' => [['min_processes' => 2, 'max-processes' => 8], '2', '8'],
            'later' => [['maxProcesses' => 8, 'processes' => 1], '1', ''],
            'unset' => [['maxProcesses' => null], '0', ''],
            'huge' => [['maxProcesses' => 99999], '1', '1024'],
        ];
        $horizon = ['environments' => ['production' => array_map(fn (array $case) => $case[0], $cases)]];
        $this->project->write('config/horizon.php', '<?php return ' . var_export($horizon, true) . ';');

        $said = $this->install('--horizon');

        $toml = $this->project->read('pogod.toml');
        preg_match_all('/"auto"\nprocesses = (\d+)\n(?:max_processes = (\d+))?/', $toml, $all);
        $this->assertSame([array_column($cases, 1), array_column($cases, 2)], [$all[1], $all[2]]);
        preg_match_all('/worker (\w+) does not balance/', $said, $warned);
        $this->assertSame(['auto', 'simple', 'tight', 'each'], $warned[1]);
        $this->assertStringNotContainsString('nothing for', $said);
        $this->project->run('pogod config check');
    }

    public function testKeepsTheMeaningOfHorizonsSettingsOrSaysSo(): void
    {
        $this->project->write('.env', "QUEUE_CONNECTION=redis\n");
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
            'slow' => [[], ['connection' => 'slow', 'queue' => []], '["failures", "reports"]'],
            'older' => [['maxProcesses' => 1], ['processes' => 10], 'max_processes = 10 '],
            'newer' => [['processes' => 8], ['maxProcesses' => 1], 'processes = 1 env'],
            'tries' => [['tries' => 1], ['max_tries' => '5', 'max_jobs' => 9], 'jobs = 9 env = { QUEUE_TRIES = "5"'],
            'unset' => [['tries' => 3], ['tries' => null], 'QUEUE_TRIES = "0"'],
            'rest' => [[], ['memory' => 0, 'sleep' => 0.5, 'force' => true], '"0", QUEUE_SLEEP = "0.5", QUEUE_FORCE'],
            'delay' => [[], ['delay' => 5, 'max_time' => 60, 'nice' => 0], 'env = { QUEUE_TRIES = "0" }'],
            'lists' => [['queue' => ['a', 'b']], ['queue' => ['c']], '["failures", "c", "b"]'],
            'names' => [[], ['queue' => 'reports, x,failures', 'timeout' => 600], '["failures", "reports"]'],
            7 => [[], ['queue' => 'c', 'timeout' => 900, 'processes' => 0], 'processes = 0'],
        ];
        $this->project->write('config/horizon.php', '<?php return ' . var_export([
            'waits' => ['redis:default' => 60],
            'defaults' => array_map(fn (array $case) => $case[0] + ['connection' => 'redis'], $cases),
            'environments' => ['production' => array_map(fn (array $case) => $case[1], $cases)],
        ], true) . ';');

        $said = $this->install('--horizon');

        $toml = strtr($this->project->read('pogod.toml'), "\n", ' ');
        foreach ($cases as $name => [, , $expected]) {
            $worker = Str::before(Str::after($toml, "name = \"$name\""), '[[worker]]');
            $this->assertStringContainsString($expected, $worker, (string) $name);
        }
        $this->assertStringContainsString('[queue."c"] visibility_timeout = "60s"', $toml);
        $this->assertStringContainsString('[queue."reports"] visibility_timeout = "600s"', $toml);
        $this->assertMatchesRegularExpression(
            '/jobs of " x".*jobs of "failures".*nothing for: delay, maxTime.*reports differ in timeout.*'
                . 'slow and redis each had a queue reports.*over: waits/s',
            $said,
        );
        $this->assertStringContainsString('POGOD_DEFAULT_QUEUE={shop}', $this->project->read('.env'));
        $this->install('--horizon');
        $this->project->run('pogod config check');
    }

    public function testWritesNoFileWithoutWorkersAndNoNameTwice(): void
    {
        $this->project->write('config/horizon.php', '<?php return ' . var_export([
            'defaults' => null,
            'environments' => ['local' => [], 'prod' => ['a b' => [], 'a-b' => []]],
        ], true) . ';');

        $refusal = fn (string $options): string => $this->thrownBy(fn () => $this->install($options))->getMessage();
        $this->assertStringContainsString('--horizon-env: local, prod.', $refusal('--horizon'));
        $this->assertStringContainsString('local has no supervisor', $refusal('--horizon --horizon-env=local'));
        $this->assertSame('', $this->project->read('pogod.toml'));

        $this->install('--horizon --horizon-env=prod');
        $this->assertStringContainsString('2 workers', $this->project->run('pogod config check'));
    }

    public function testTakesOverHorizonAndReverb(): void
    {
        $this->project->write('.env', "QUEUE_CONNECTION=redis\nBROADCAST_DRIVER=reverb\n");
        $this->project->replace('config/database.php', "'driver' => 'sqlite'", "'driver' => 'mysql'");
        $this->project->replace('config/broadcasting.php', 'BROADCAST_CONNECTION', 'BROADCAST_DRIVER');
        $this->project->write('config/horizon.php', '<?php return ' . var_export([
            'defaults' => ['mail' => ['queue' => ['mail', 'default'], 'balance' => 'auto', 'timeout' => 300]],
            'environments' => [
                'local' => ['mail' => ['maxProcesses' => 1]],
                'prod*' => ['mail' => ['maxProcesses' => 10, 'tries' => 3, 'backoff' => [5, 60], 'maxJobs' => 500]],
            ],
        ], true) . ';');
        $this->project->write('config/reverb.php', '<?php return ' . var_export(['apps' => ['apps' => [
            ['app_id' => 7, 'key' => 'k', 'secret' => 'hush', 'allowed_origins' => ['a.test'], 'ping_interval' => 60],
        ]]], true) . ';');

        $said = $this->install('--horizon --reverb');

        $this->assertStringEndsWith(<<<'TOML'
            [[worker]]
            name = "mail"
            script = "queue-worker.php"
            queues = ["failures", "mail", "default"]
            memory_limit = -1
            work_ahead = "auto"
            processes = 2
            max_processes = 10
            max_jobs = 500
            env = { QUEUE_TRIES = "3", QUEUE_BACKOFF = "5,60" }

            [queue."mail"]
            visibility_timeout = "300s"

            [queue."default"]
            visibility_timeout = "300s"

            [[websocket.app]]
            id = "7"
            key = "k"
            secret_file = "storage/pogod-7.key"
            allowed_origins = ["a.test"]

            TOML, $this->project->read('pogod.toml'));
        $this->assertSame('hush', $this->project->read('storage/pogod-7.key'));
        $env = "QUEUE_CONNECTION=pogod\nBROADCAST_DRIVER=pogod\n" . self::OF_STEPS;
        $this->assertSame($env, $this->project->read('.env'));
        $this->assertMatchesRegularExpression('/crontab.*connection redis.*balance.*ping_interval/s', $said);
        $this->project->run('pogod config check');
    }

    public function testFirstInstallationGetsLocksOnce(): void
    {
        $this->configureCache("env('CACHE_STORE', 'file')");
        $this->project->write('.env', "QUEUE_CONNECTION=sync\nCACHE_STORE=redis\n");
        $this->project->write('.env.example', "CACHE_STORE=redis\n");
        $this->project->write('config/session.php', "<?php return ['driver' => 'redis'];");

        $this->assertMatchesRegularExpression(
            '/values stay in redis.*held in redis are not carried over.*used for cached values, and for sessions/s',
            $this->install(),
        );
        $this->assertCache('CACHE_STORE=pogod-locks POGOD_CACHE_VALUES=redis');
        $this->assertSame("CACHE_STORE=redis\n", $this->project->read('.env.example'));

        $env = $this->project->read('.env');
        foreach (['', '--cache=locks --force'] as $options) {
            $this->assertStringNotContainsString('carried over', $this->install($options));
            $this->assertSame($env, $this->project->read('.env'));
        }
    }

    public function testSetsTheVariableThatTheCacheReads(): void
    {
        $this->configureCache("/* env('CACHE_STORE') */ env('CACHE_DRIVER', 'file')");
        $this->project->write('phpunit.xml', '<env name="CACHE_STORE"/><!-- <env name="CACHE_DRIVER"/> -->');

        $said = $this->install();

        $this->assertCache('CACHE_DRIVER=pogod-locks POGOD_CACHE_VALUES=file');
        $this->assertStringContainsString('<env name="CACHE_DRIVER" value="array"/>', $said); // it has no <php>
        $this->assertStringNotContainsString('Redis', $said);

        $this->project->write('phpunit.xml', '<env name="CACHE_DRIVER" value="array"/>');
        $this->assertStringNotContainsString('phpunit.xml', $this->install('--cache=all'));
    }

    public function testTakesTheDefaultsOfLaravelWithoutAFile(): void
    {
        $this->project->run('rm config/cache.php');
        $this->install();

        $hasDefaults = (int) Application::VERSION >= 11;
        $this->assertCache($hasDefaults ? 'CACHE_STORE=pogod-locks POGOD_CACHE_VALUES=database' : '');
    }

    public function testEarlierInstallationKeepsItsStoreUntilItAsks(): void
    {
        $this->configureCache("env('CACHE_STORE', 'redis')");
        $this->assertStringContainsString('used for cached values and locks', $this->install('--cache=keep'));

        // Once it is known by its scripts alone, and once by its queue alone.
        $this->project->replace('.env', 'QUEUE_CONNECTION=pogod', 'QUEUE_CONNECTION=sync');
        $this->assertStringContainsString('--cache=locks', $this->install());
        $this->project->run('rm *-worker.php');
        $this->install('--force');
        $this->assertCache('');

        $this->project->write('pogod.toml', '# mine');
        $this->assertMatchesRegularExpression(
            '/held in redis are not carried over.*used for the throttling of HTTP/s',
            $this->install('--cache=all'),
        );
        $this->assertCache('CACHE_STORE=pogod POGOD_CACHE_VALUES=redis');
        $this->assertStringContainsString('Nothing was changed', $this->install('--cache=all'));
        $this->install('--cache=locks');
        $this->assertCache('CACHE_STORE=pogod-locks POGOD_CACHE_VALUES=redis');
        $this->assertSame('# mine', $this->project->read('pogod.toml'));
    }

    public function testLeavesTheStoreThatItCannotChange(): void
    {
        $this->assertStringContainsString("Write 'default' => env('CACHE_STORE', 'file')", $this->install());
        $this->assertCache('');
        $this->assertRefused('--cache=locks', 'reads neither');
        $this->assertRefused('--cache=redis --force', 'takes locks, all or keep');

        $this->configureCache("env('CACHE_STORE', 'redis')");
        $session = "<?php return ['driver' => 'redis', 'store' => env('CACHE_STORE')];";
        $this->project->write('config/session.php', $session);
        $this->assertRefused('--cache=all', 'Sessions would follow');

        $this->project->write('.env', "CACHE_STORE=pogod\nPOGOD_CACHE_VALUES=pogod-locks\n");
        $this->assertRefused('--cache=locks', 'Set POGOD_CACHE_VALUES');
    }

    /** @param string $default PHP's expression for the default store */
    private function configureCache(string $default): void
    {
        $stores = "['file' => ['driver' => 'file', 'path' => storage_path('cache')], 'redis' => ['driver' => 'redis']]";
        $this->project->write('config/cache.php', "<?php return ['default' => $default, 'stores' => $stores];");
    }

    private function assertCache(string $variables): void
    {
        $this->assertSame($variables, implode(' ', preg_grep('/CACHE/', explode("\n", $this->project->read('.env')))));
    }

    private function assertRefused(string $options, string $reason): void
    {
        $env = $this->project->read('.env');

        $this->assertStringContainsString($reason, $this->thrownBy(fn () => $this->install($options))->getMessage());
        $this->assertSame($env, $this->project->read('.env'));
    }

    private function install(string $options = ''): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }
}
