<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Support\Facades\Queue;
use RuntimeException;

/** Serves the skeleton with the sessions, users and pages of ../site. */
abstract class DashboardTestCase extends TestCase
{
    /** @param array<string, string> $tomlChanges */
    protected function serveSite(array $tomlChanges = []): void
    {
        $this->project = Project::installed()->withoutScheduler();
        $this->project->run('mkdir storage/sessions && cp -r ' . escapeshellarg(__DIR__ . '/../site/.') . ' .');
        foreach (['processes = 4' => 'processes = 0'] + $tomlChanges as $old => $new) {
            $this->project->replace('pogod.toml', $old, $new);
        }

        $this->server = Workers::serve($this->project);
        $this->project->boot();

        if (getenv('REMOTE_PHP')) { // the node's own PHP may be too old for this Laravel
            $command = Workers::php() . " -S {$this->site()} -t public public/index.php";
            $this->project->start("env POGOD_URL=null $command"); // a token of the role app opens no dashboard
            $this->project->await('it serves', fn () => @stream_socket_client("tcp://{$this->site()}"));
        }
    }

    /**
     * Changes what the site's pages are configured with.
     *
     * @param array<string, mixed> $settings by the keys of config()
     */
    protected function configure(array $settings): void
    {
        $this->project->write('storage/settings.json', json_encode($settings));
    }

    protected function visitor(?string $user = null): Visitor
    {
        $visitor = new Visitor($this->project, "http://{$this->site()}");
        if ($user !== null) {
            $this->assertSame('signed in', $visitor->read('/sign-in/' . rawurlencode($user)));
        }

        return $visitor;
    }

    /** @return string its id */
    protected function failNext(string $why = 'it broke'): string
    {
        $job = $this->project->await('there is a job', fn () => Queue::pop());
        $job->fail(new RuntimeException($why));

        return $job->getJobId();
    }

    private function site(): string
    {
        return $this->server->host . (getenv('REMOTE_PHP') ? ':8085' : ':8080');
    }
}
