<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\DashboardTestCase;

/** The application passes on what the dashboard does with steps, for those who may operate. */
final class DashboardSignalTest extends DashboardTestCase
{
    public function testOnlyAnOperatorSignalsAndRestarts(): void
    {
        $this->serveSite();
        $this->configure(['site.gates' => ['operatePogod' => ['ada'], 'viewPogod' => ['bob']]]);
        [$ada, $bob] = [$this->visitor('ada'), $this->visitor('bob')];
        $id = json_decode(pogo_queue_push_with('default', '{}', []))->id;
        pogo_queue_fail('default', json_decode(pogo_queue_reserve(['default']))->id, 'no luck');

        $signal = json_encode(['job' => $id, 'name' => 'paid', 'value' => 7]);
        foreach (['signals' => $signal, "failed/$id/restart" => ''] as $path => $body) {
            $this->assertSame(403, $bob->change('POST', "queues/default/$path", $body), $path);
            $this->assertSame(200, $ada->change('POST', "queues/default/$path", $body), $path);
        }

        $job = $bob->get("queues/default/jobs/$id");
        $this->assertSame(['ready', ['paid' => '7']], [$job['state'], array_column($job['steps'], 'result', 'name')]);
    }
}
