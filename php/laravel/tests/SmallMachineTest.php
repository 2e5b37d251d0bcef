<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;

/** The node, its PHP and four dispatchers share a cgroup of 512 MiB, for POGOD_MEMORY_SECONDS (up to 100). */
final class SmallMachineTest extends TestCase
{
    private string $group;

    protected function setUp(): void
    {
        $own = file_get_contents('/proc/self/cgroup');
        $isOld = preg_match('/^\d+:memory:(.*)/m', $own, $name) === 1;
        $isOld || preg_match('/^0::(.*)/m', $own, $name);
        $this->group = '/sys/fs/cgroup' . ($isOld ? '/memory' : '') . ($name[1] ?? '') . '/pogod' . getmypid();
        $this->project = Project::withPackage();

        $limit = "$this->group/" . ($isOld ? 'memory.limit_in_bytes' : 'memory.max');
        if (!@mkdir($this->group) || !is_file($limit) || !file_put_contents($limit, 512 << 20)) {
            $this->markTestSkipped('needs the right to make a cgroup that limits memory');
        }
    }

    protected function tearDown(): void
    {
        parent::tearDown();
        for ($tries = 0; $tries < 100 && is_dir($this->group) && !@rmdir($this->group); $tries++) {
            usleep(50_000);
        }
    }

    public function testFourDispatchersOfTheLargestJobs(): void
    {
        $this->project->run('pogod php artisan pogod:install');
        $this->project->withSchedulesByHand();
        $asDeployed = 'env -u USE_ZEND_ALLOC_HUGE_PAGES';
        $this->project->write('enclosed', "echo $$ >$this->group/cgroup.procs && exec $asDeployed \"$@\"");
        $this->project->write('dispatch.php', <<<'PHP'
            <?php
            require 'vendor/autoload.php';
            (require 'bootstrap/app.php')->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
            for ($sent = 0, $end = time() + $argv[1]; $sent < 3 || time() < $end; $sent++) {
                dispatch(new App\Large(str_repeat('x', 8_000_000)));
                file_put_contents('sent', "8000000\n", FILE_APPEND);
            }
            PHP);

        // The tests beside this one may slow the disk down.
        $start = 'POGOD_MODE=production POGOD_PUSH_TIMEOUT=2m POGOD_WEB_PROCESSES=4 sh enclosed pogod serve';
        $this->server = (new Server($this->project))->start($start);
        $seconds = (int) getenv('POGOD_MEMORY_SECONDS');
        $this->server->run('pogod cron run laravel'); // as at the turn of a minute
        $this->server->run("seq 4 | xargs -P 4 -n 1 sh enclosed pogod php dispatch.php $seconds");

        $hasKilled = fn () => !str_contains($this->events(), 'oom_kill 0');
        $read = fn (string $name) => @file_get_contents("{$this->project->dir}/$name");
        $this->project->await('all have run', fn () => $read('handled') === $read('sent') || $hasKilled());
        $this->assertStringContainsString('oom_kill 0', $this->events());
    }

    private function events(): string
    {
        return @file_get_contents("$this->group/memory.oom_control") ?: file_get_contents("$this->group/memory.events");
    }
}
