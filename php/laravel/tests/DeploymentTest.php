<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\Releases;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Support\PlainPhp;
use Pogod\Tests\Support\ThreeReleases;

/** Deployments by a link and queue:restart. */
final class DeploymentTest extends TestCase
{
    private const RELOAD = 'a new revision';

    private Releases $machine;
    private ?Releases $other = null;

    protected function tearDown(): void
    {
        $this->other?->project->close();
        parent::tearDown();
    }

    public function testDelayedJobsOutliveTheirReleases(): void
    {
        $this->project = Project::withPackage();
        $this->project->run('pogod php artisan pogod:install --queue-only');
        $this->project->write('app/Sign.php', file_get_contents(__DIR__ . '/release/Sign.php'));
        $this->project->write('push.php', '<?php require __DIR__ . "/vendor/autoload.php";
            (require __DIR__ . "/bootstrap/app.php")->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
            Illuminate\Support\Facades\Queue::later(3600, new App\Sign("later"));');

        $releases = new ThreeReleases($this->project, ['storage']);

        $this->assertSame(['["later","3"]', '["later","3"]'], $releases->run('push.php', 'storage/ledger'));
        $this->assertTrue($releases->has('shared/storage/.pogod/state.db'));
    }

    public function testBusyWorkersHoldUpNoPagesAndNeedNoExtension(): void
    {
        $machine = $this->start(workers: 1);
        $machine->page('/long');
        $this->project->await('the job runs', fn () => isset($machine->lines('storage/ledger')['long']));

        $machine->deploy(2, PlainPhp::command());
        $machine->awaitPages(2);
        $this->assertSame(2, $machine->releaseOfJobs());

        $this->assertTrue($machine->hasOldHosts());
        file_put_contents("{$this->project->dir}/storage/ledger", "[\"gate\",\"open\"]\n", FILE_APPEND | LOCK_EX);
        $this->awaitEndOfOldHosts();
        $this->assertSame(['wait'], $machine->lines('storage/ledger')['long']);
        $this->assertSame(1, $machine->timesLogged(self::RELOAD));
    }

    public function testRollBackEndsABootThatHangsOrFails(): void
    {
        $machine = $this->start(workers: 1);
        foreach ([2 => 'sleep(3600);', 3 => 'exit(1);'] as $release => $fault) {
            $machine->make($release);
            $this->project->write("releases/$release/queue-worker.php", "<?php touch(__DIR__ . '/boots'); $fault");
            $machine->deploy($release);
            $this->project->await('it boots', fn () => is_file("{$this->project->dir}/releases/$release/boots"));
            $this->assertSame('1', $machine->page());

            $machine->deploy(1);
            $this->assertSame([1, '1'], [$machine->releaseOfJobs(), $machine->page()]);
        }

        $this->assertSame(0, $machine->timesLogged('not ready within'));
    }

    public function testNodeThatWasDownStartsOnTheNewReleaseAfterChmod(): void
    {
        $machine = $this->machine(workers: 1);
        $machine->server->start();
        $this->assertStringNotContainsString('pogod', $machine->deploy(2));
        $machine->server->kill();

        $this->assertStringContainsString('only when one of its workers is free', $machine->deploy(3));
        $this->assertStringContainsString('secret_file = "storage/', $this->project->read('pogod.toml'));
        $this->project->run('chmod -R 775 storage');
        $reloads = $machine->timesLogged(self::RELOAD);
        $machine->server->start();

        $this->assertSame([3, '3'], [$machine->releaseOfJobs(), $machine->page()]);
        $this->assertSame($reloads, $machine->timesLogged(self::RELOAD));
    }

    public function testNodesWithoutWorkersOrASharedCacheFollowTheirOwnLinks(): void
    {
        [$first, $second] = [$this->machine(workers: 0), $this->other = new Releases(workers: 0)];
        $first->server->run('pogod cluster init');
        $first->server->start();
        $second->server->run("pogod cluster join {$first->server->host}:8083 "
            . $first->server->run('pogod cluster token'));
        $second->server->start();

        $second->link(2);
        $this->project->await('the cluster has the signal', fn () => !str_contains($first->deploy(1), 'pogod'));
        $second->awaitPages(2);
        $first->link(3);
        $this->project->await('it has the next', fn () => !str_contains($second->deploy(2), 'pogod'));
        $first->awaitPages(3);

        $this->assertSame([1, 1], [$first->timesLogged(self::RELOAD), $second->timesLogged(self::RELOAD)]);
    }

    /** POGOD_DEPLOYMENTS=20 makes it longer. After one in four, another release comes and is rolled back. */
    public function testDeploymentsUnderLoad(): void
    {
        $machine = $this->start(workers: 2);
        $script = escapeshellarg(__DIR__ . '/release/visitor.php');
        $visit = fn (string $name) => $this->project->start("pogod php $script {$machine->url()} $name");
        $visitors = array_map($visit, ['a', 'b']);
        $this->project->await('pages are served', fn () => $machine->lines('visits'));

        $last = 1 + (int) (getenv('POGOD_DEPLOYMENTS') ?: 1);
        for ($release = 2; $release <= $last; $release++) {
            $this->deployAndDeleteOthers($release);
            if ($release % 4 === 2) {
                $this->rollBackTo($release, atOnce: $release % 8 === 6 && $release < $last);
            }
        }

        $this->project->write('deployed', '');
        $after = fn () => collect($machine->lines('visits'))->filter(fn ($_, string $name) => $name[0] === '_')->all();
        $this->project->await('more pages were served', fn () => count($after()) >= 10);
        $this->project->write('enough', '');
        $this->assertSame([0, 0], array_map(fn ($visitor) => $visitor->wait(), $visitors));

        $this->assertEachVisitHasOneJob();
        $lastJobs = array_intersect_key($machine->lines('storage/ledger'), $after());
        $this->assertSame(["$last"], array_values(array_unique(array_column($lastJobs, 0))));
        $this->assertSame(["$last"], array_values(array_unique(array_column($after(), 0))));
        $this->assertSame(0, $machine->timesLogged('the reload has failed'));
    }

    private function machine(int $workers): Releases
    {
        $this->machine = new Releases($workers);
        $this->project = $this->machine->project;

        return $this->machine;
    }

    private function start(int $workers): Releases
    {
        $this->machine($workers)->server->start();
        $this->assertSame(1, $this->machine->releaseOfJobs());

        return $this->machine;
    }

    private function deployAndDeleteOthers(int $release): void
    {
        $this->machine->deploy($release);
        $this->machine->awaitPages($release);
        $this->awaitEndOfOldHosts();
        $this->project->run("find releases -mindepth 1 -maxdepth 1 ! -name $release -exec rm -r {} +");

        $this->assertSame($release, $this->machine->releaseOfJobs());
    }

    private function rollBackTo(int $release, bool $atOnce): void
    {
        $this->machine->deploy(1000 + $release);
        if (!$atOnce) {
            $this->machine->awaitPages(1000 + $release);
        }

        $this->machine->deploy($release);
        $this->machine->awaitPages($release);
        $this->project->await('jobs have it too', fn () => $this->machine->releaseOfJobs() === $release);
    }

    private function awaitEndOfOldHosts(): void
    {
        $this->project->await('the old hosts have ended', fn () => !$this->machine->hasOldHosts());
    }

    private function assertEachVisitHasOneJob(): void
    {
        $visits = $this->machine->lines('visits');
        $this->assertSame([], preg_grep('/^\d+$/', array_column($visits, 0), PREG_GREP_INVERT));

        $jobs = fn () => array_intersect_key($this->machine->lines('storage/ledger'), $visits);
        $this->project->await('each job has run', fn () => count($jobs()) === count($visits));
        $this->assertSame([], array_filter($jobs(), fn (array $runs) => count($runs) > 1));
    }
}
