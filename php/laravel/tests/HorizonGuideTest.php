<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\MoveTestCase;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;
use Symfony\Component\Process\Exception\ProcessFailedException;
use Symfony\Component\Process\Process;

/**
 * Follows docs/horizon-to-cluster.md. Each machine is a directory and a loopback address. A unit's ExecStart stands for
 * systemd, and queue:work for Horizon. What the page says in words is done here.
 */
final class HorizonGuideTest extends MoveTestCase
{
    private const DEPLOYMENTS = 20;
    private const BROKEN = 7;

    /** @var array<string, string> what stands for each address of the page */
    private array $hosts = [];

    /** @var array<string, Process> by machine and name */
    private array $services = [];

    public function testThereThroughTwentyDeploymentsAndBack(): void
    {
        $this->project = new Project();
        $this->project->run('mkdir -p storage/logs own');
        $this->hosts = array_map(fn () => Server::newHost(), array_flip(['10.0.0.1', '10.0.0.2', '10.0.0.3']));
        $this->runHorizon();

        $token = $this->followNodes();
        $this->runAll('checkout', $this->blocks('2. The application')['sh'][0]);
        $this->project->run('cp checkout/pogod-work.toml shop/srv/shop/current');
        $env = $this->followSwitch($token);
        $this->project->await('the job that was in Redis has run', fn () => $this->runs()['waited'] ?? false);

        $this->deployUnderLoad();

        $this->project->write('shop/srv/shop/.env', str_replace('POGOD_REPLACES=redis', '', $env));
        $this->evaluate('Queue::connection("pogod")->later(8, new App\Stamp("back"));');
        $this->runAll('shop', $this->blocks('5. The way back')['sh'][0]);
        $this->project->await('Redis has run the last job', fn () => $this->runs()['back'] ?? false);
        $this->assertSame('RedisJob', $this->runs()['back'][0]['job']);
    }

    private function runHorizon(): void
    {
        $app = Project::withPackage();
        $app->write('.env', "QUEUE_CONNECTION=redis\nBROADCAST_CONNECTION=log\nCACHE_STORE=file\n");
        $app->write('tasks.php', '<?php'); // this machine has no crontab
        $app->write('app/Stamp.php', file_get_contents(__DIR__ . '/release/Stamp.php'));
        $app->write('config/horizon.php', '<?php return ["environments" => ["production" => ["supervisor-1" => [
            "connection" => "redis", "queue" => ["default"], "balance" => "auto", "maxProcesses" => 3, "tries" => 1,
        ]]]];');
        $this->project->run('cp -a ' . escapeshellarg($app->dir) . ' checkout && mkdir -p shop/srv/shop/releases'
            . ' && cp -a checkout shop/srv/shop/releases/0 && cd shop/srv/shop && ln -s releases/0 current'
            . ' && mv current/.env . && rm -r current/storage && cp -a ../../../checkout/storage/. ../../../storage'
            . ' && ln -s "$PWD/.env" "$(realpath ../../../storage)" current');

        $this->startRedis();
        $this->runAll('shop', 'sudo supervisorctl start horizon');
        $this->evaluate('dispatch(new App\Stamp("before"));');
        $this->project->await('a job has run', fn () => $this->runs());
    }

    private function followNodes(): string
    {
        ['sh' => [$secrets, $install, $ask], 'toml' => [$toml]] = $this->blocks('1. The nodes');
        $said = $this->runAll('own', $secrets);
        preg_match('/pogod_\S+/', $said, $token);
        preg_match('/sha256:\w+/', $said, $hash);

        foreach ($this->hosts as $host) {
            $this->project->run("cp -a own $host && cp " . __DIR__ . "/../../../examples/systemd/pogod.service $host");
            $own = ['sha256:...' => $hash[0], '0.0.0.0' => $host];
            $this->project->write("$host/pogod.toml", $this->onMachine($host, strtr($toml, $own)));
            $this->runAll($host, $install);
        }
        $this->runAll($host, $ask);

        return $token[0];
    }

    /** Returns the new .env. */
    private function followSwitch(string $token): string
    {
        ['ini' => [$lines], 'sh' => [$switch, $move]] = $this->blocks('3. The switch');
        $lines = $this->onMachine('shop', str_replace('...', $token, $lines));
        $env = $this->project->read('shop/srv/shop/.env') . $lines;
        $this->project->write('shop/srv/shop/.env', $env);
        $this->project->run('cp own/admin.crt shop/srv/shop && cp ' . __DIR__
            . '/../../../examples/remote/pogod-work.service shop');
        $this->runAll('shop', $switch);
        $this->evaluate('Queue::connection("redis-old")->push(new App\Stamp("waited"));');
        $this->runAll('shop', $move);

        return $env;
    }

    private function deployUnderLoad(): void
    {
        $this->project->write('deploy.sh', $this->onMachine('shop', $this->blocks('4. A deployment')['bash'][0]));
        $load = $this->project->start($this->php('for ($n = 1; !is_file("calm"); $n++) {
            dispatch(new App\Stamp("load $n", $n % 40 === 0 ? 3 : 0.05));
            file_put_contents("dispatched", $n);
            usleep(150_000);
        }'));

        $deployedAt = [];
        foreach (range(1, self::DEPLOYMENTS) as $release) {
            $this->project->run("cp -a shop/srv/shop/releases/0 shop/srv/shop/releases/$release");
            if ($release === self::BROKEN) {
                $this->deployBroken();
            } else {
                $this->project->run("bash -e deploy.sh $release");
                $deployedAt[$release] = microtime(true);
            }
        }

        $this->assertTrue($load->isRunning());
        $this->project->write('calm', '');
        $load->wait();
        $jobs = (int) $this->project->read('dispatched') + 2;
        $this->project->await('all jobs have run', fn () => count($this->runs()) === $jobs);

        foreach ($this->runs() as $name => $runs) {
            $this->assertCount(1, $runs, $name);
            $deployed = array_keys(array_filter($deployedAt, fn (float $at): bool => $at < $runs[0]['at']));
            $this->assertGreaterThanOrEqual(max([0, ...$deployed]), $runs[0]['release'], $name);
        }
    }

    private function deployBroken(): void
    {
        $artisan = 'shop/srv/shop/releases/' . self::BROKEN . '/artisan';
        $this->project->replace($artisan, '<?php', '<?php if ($argv[1] === "queue:work") exit(3);');
        $began = time();
        try {
            $this->project->run('bash -e deploy.sh ' . self::BROKEN);
            $this->fail('The broken release was not reported.');
        } catch (ProcessFailedException $e) {
            $this->assertStringContainsString('exit code 3', $e->getMessage());
            $this->assertLessThan(60, time() - $began);
        }
    }

    /** @return array<string, list<string>> by language */
    private function blocks(string $heading): array
    {
        $page = file_get_contents(__DIR__ . '/../../../docs/horizon-to-cluster.md');
        $section = explode("\n## ", explode("## $heading\n", $page)[1])[0];
        preg_match_all('/^```(\w+).*?\n(.*?)^```/ms', $section, $found, PREG_SET_ORDER);

        return collect($found)->mapToGroups(fn (array $block): array => [$block[1] => $block[2]])->toArray();
    }

    private function onMachine(string $machine, string $text): string
    {
        $root = "{$this->project->dir}/$machine";
        $text = preg_replace(['~/usr/local/bin/~', '~(?<=[ "=])/(etc|var|srv)/~'], ['', "$root\$0"], $text);

        return preg_replace('/^php /m', PlainPhp::command() . ' ', strtr($text, $this->hosts));
    }

    private function runAll(string $machine, string $block): string
    {
        $this->project->run("mkdir -p $machine/etc/systemd/system $machine/var/lib");
        $said = '';
        foreach (explode("\n", trim(str_replace("\\\n", '', $block))) as $line) {
            [$line, $shows] = explode('# shows: ', strtr($line, ['sudo ' => '', ' -o pogod' => ''])) + [1 => null];
            $run = fn (string $end = ''): string => $this->project->run(
                "cd $machine && {$this->onMachine($machine, $line)} $end",
                ['POGOD_SOCKET' => false],
            );

            match (true) {
                str_starts_with($line, 'useradd') => null,
                preg_match('/^(?:systemctl|supervisorctl) (\w+).* (\S+)$/', $line, $words) === 1
                    => $this->control($machine, $words[1], $words[2]),
                $shows !== null => $this->project->await($line, fn () => str_contains($run('|| :'), $shows)),
                default => $said .= $run(),
            };
        }

        return $said;
    }

    private function control(string $machine, string $verb, string $service): void
    {
        if ($verb === 'stop' || $verb === 'disable') {
            $this->assertSame(0, $this->services["$machine $service"]->stop(60));

            return;
        }

        $unit = $service === 'horizon'
            ? "WorkingDirectory=/srv/shop/current\nExecStart=" . PlainPhp::command() . ' artisan queue:work --sleep=1'
            : $this->project->read("$machine/etc/systemd/system/$service.service");
        preg_match_all('/^(WorkingDirectory|ExecStart)=(.*)/m', $this->onMachine($machine, $unit), $keys);
        $keys = array_combine($keys[1], $keys[2]) + ['WorkingDirectory' => '/'];

        $this->services["$machine $service"] = $this->project->start(
            "env -C {$keys['WorkingDirectory']} -u PWD -u POGOD_SOCKET {$keys['ExecStart']}",
            $service === 'pogod' ? ['POGOD_NAME' => "node-$machine"] : [], // in place of the host's name
        );
    }

    private function evaluate(string $code): void
    {
        $this->project->run($this->php($code));
    }

    /** Returns the command that runs code in the first release. */
    private function php(string $code): string
    {
        $this->project->write($file = uniqid() . '.php', '<?php use Illuminate\Support\Facades\Queue;
            require "shop/srv/shop/releases/0/vendor/autoload.php";
            (require "shop/srv/shop/releases/0/bootstrap/app.php")
                ->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();' . $code);

        return PlainPhp::command() . " $file";
    }

    /** @return array<string, list<array{release: int, at: float, job: string}>> by the names of the jobs */
    private function runs(): array
    {
        $runs = [];
        foreach (array_slice(explode("\n", $this->project->read('storage/ledger')), 0, -1) as $line) {
            [$name, $what] = json_decode($line);
            $runs[$name][] = json_decode($what, true);
        }

        return $runs;
    }
}
