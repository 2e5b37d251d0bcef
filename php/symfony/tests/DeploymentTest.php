<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Server;
use Pogod\Tests\Support\ThreeReleases;

/** Deployments by a link and messenger:stop-workers. */
final class DeploymentTest extends TestCase
{
    public function testDelayedMessagesOutliveTheirReleases(): void
    {
        $this->project = Project::installed();
        $this->project->run('rm -r pogod.toml queue-worker.php var/cache && pogod init');
        $this->project->write('push.php', '<?php require __DIR__ . "/vendor/autoload.php";
            (new Symfony\Component\Dotenv\Dotenv())->bootEnv(__DIR__ . "/.env");
            ($kernel = new App\Kernel("prod", false))->boot();
            $later = new Symfony\Component\Messenger\Stamp\DelayStamp(3_600_000);
            $kernel->getContainer()->get("messenger.default_bus")->dispatch(new App\Task("later"), [$later]);');

        $releases = new ThreeReleases($this->project, []);

        $this->assertCount(2, preg_grep('/^done later/', $releases->run('push.php', 'var/ledger')));
        $this->assertTrue($releases->has('.pogod/state.db'));
    }

    public function testLinkIsFollowedThoughWorkersAreBusyAndEachReleaseHasItsCache(): void
    {
        [$old, $new] = [Project::installed(), Project::installed()];
        $new->replace('src/Ledger.php', '"done ', '"finished ');
        $this->project = new Project();
        $this->project->write('pogod.toml', "[php]\napp = 'current'\n" . $old->read('pogod.toml'));
        $this->project->run('mkdir -p var/log && ln -s ' . escapeshellarg($old->dir) . ' current');
        $this->server = (new Server($this->project))->start()->connect();

        $old->evaluate('$bus->dispatch(new App\Task("long", ["hang"]));');
        $this->project->await('the message runs', fn () => $old->ledger('begin long'));
        $this->project->run('ln -s ' . escapeshellarg($new->dir) . ' next && mv -T next current');
        $said = $this->server->run('pogod php current/bin/console messenger:stop-workers');
        $this->assertStringNotContainsString('pogod', $said);

        $new->evaluate('$bus->dispatch(new App\Task("short"));');
        $this->project->await('the new code runs', fn () => $new->ledger('finished short'));
        $old->write('var/mended', '');

        $this->assertSame([1, 1], array_column($this->awaitJobs(2, 'completed'), 'attempts'));
        $this->assertSame(1, substr_count($this->project->read('var/log/processes.log'), 'a new revision'));
    }
}
