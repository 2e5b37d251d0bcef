<?php

declare(strict_types=1);

namespace Shop;

use Pogod\Job;
use Pogod\Progress;
use RuntimeException;

/** The job's side of an export. Downloads is the page's side. */
final class Export
{
    private const ORDERS = 500;
    private const AT_ONCE = 20;
    private const KEPT_SECONDS = 3600;

    /** @param string|null $handle null if no browser watches */
    public function __construct(private readonly Job $job, private readonly ?string $handle)
    {
    }

    public function write(string $name): void
    {
        $csv = "order,customer,cents\n";
        foreach (array_chunk(range(1, self::ORDERS), self::AT_ONCE) as $orders) {
            Chance::work(120);
            foreach ($orders as $order) {
                $csv .= sprintf("%d,%s,%d\n", $order, Chance::customer()['name'], Chance::product()['cents']);
            }

            // pogod keeps the progress for whoever asks later. The event moves the bar of a page that is open now.
            $done = end($orders);
            $this->job->log("Exported the orders $orders[0] to $done");
            $this->job->progress($done, self::ORDERS, "Writing $name");
            $this->publish('progress', new Progress($done, self::ORDERS));
        }

        $this->job->result(['name' => $name, 'orders' => self::ORDERS, 'stored_as' => $this->store($csv)]);
        $this->publish('written', []);
    }

    /** A real shop has a disk or a bucket for its files. */
    private function store(string $csv): string
    {
        $key = "export:{$this->job->job}";
        $answer = json_decode(pogo_kv_set($key, $csv, self::KEPT_SECONDS), true);

        return $answer['ok'] ? $key : throw new RuntimeException("The export was not stored: {$answer['message']}");
    }

    /** The channel is public, but nobody can guess its name. */
    private function publish(string $event, mixed $data): void
    {
        if ($this->handle !== null) {
            pogo_websocket_publish('shop', "export.$this->handle", $event, json_encode($data, JSON_THROW_ON_ERROR));
        }
    }
}
