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
        $visitor = new Visitor($this->project, "http://{$this->server->host}:8080");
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
}
