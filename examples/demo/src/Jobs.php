<?php

declare(strict_types=1);

namespace Shop;

use Pogod\Job;
use RuntimeException;

/**
 * A method for each type of job. Its parameters are the members of the job's data.
 *
 * @phpstan-type Order array{id: int, customer: array{id: int, name: string, email: string}, cents: int}
 */
final class Jobs
{
    private function __construct(private readonly Job $job)
    {
    }

    public static function handle(Job $delivery): void
    {
        $job = json_decode($delivery->payload, true, 512, JSON_THROW_ON_ERROR);
        if (isset($job['data']['command'])) {
            unserialize($job['data']['command'], ['allowed_classes' => [Mail::class]])->send();
            return;
        }
        (new self($delivery))->{lcfirst($job['type'])}(...$job['data']);
    }

    /**
     * @param Order                 $order
     * @param array<string, string> $card
     */
    private function chargeOrder(array $order, array $card): void
    {
        Lock::forThisAttempt("order:{$order['id']}:payment");
        printf("Charging %.2f EUR to the card that ends in %s\n", $order['cents'] / 100, $card['last4']);
        $charge = Services::charge($order['cents']);
        echo "Paid: $charge\n";

        $tags = ['tags' => ["order:{$order['id']}", "customer:{$order['customer']['id']}"]];
        Queue::mail(new Mail('OrderConfirmation', $order['customer'], ['order' => $order]), $tags);
        Queue::push('default', 'RenderInvoice', ['order' => $order['id'], 'charge' => $charge], $tags);
        $receiver = Chance::oneOf(['warehouse', 'books', 'crm']) . '.example.org';
        Queue::push('webhooks', 'DeliverWebhook', [
            'url' => "https://$receiver/hooks/orders",
            'headers' => ['Authorization' => 'Bearer ' . bin2hex(random_bytes(12))],
            'body' => ['event' => 'order.paid', 'order' => $order],
        ], ['group' => $receiver] + $tags);
        pogo_websocket_publish('shop', 'private-orders', 'paid', json_encode(['order' => $order['id']]));

        if ($order['id'] % 3 === 0) { // the other customers fetch their orders
            Queue::push('shipping', 'ShipOrder', ['order' => $order['id'], 'customer' => $order['customer']], $tags);
        }
    }

    /**
     * A job with steps. It runs from its top after each sleep, signal or retry, and skips what it has finished.
     *
     * @param array{id: int, name: string, email: string} $customer
     */
    private function shipOrder(int $order, array $customer): void
    {
        $job = $this->job;
        $parcel = $job->step('pack', fn () => Services::pack());
        $tracking = $job->step('buy-label', fn () => Services::label($order));
        $job->step('hand-over', function () use ($job, $customer, $parcel, $tracking): void {
            Queue::mail(new Mail('OrderShipped', $customer, ['tracking' => $tracking] + $parcel));
            if (Chance::percent(85)) { // the other parcels are lost, unless you send the signal yourself
                Queue::push('default', 'ReportDelivery', ['shipment' => $job->job], ['delay' => mt_rand(5, 45)]);
            }
        });

        if ($job->waitFor('delivered', timeout: 20 * 60)) {
            $job->sleep('before-review', 90);
            $job->step('review', fn () => Queue::mail(new Mail('AskForReview', $customer, ['order' => $order])));
        } else {
            $job->step('apologise', fn () => Queue::mail(new Mail('ParcelLost', $customer, ['order' => $order])));
        }
    }

    /** Stands in for the carrier's webhook. */
    private function reportDelivery(string $shipment): void
    {
        $proof = ['left_with' => Chance::oneOf(['the customer', 'a neighbour', 'a parcel shop'])];
        echo pogo_queue_signal('shipping', $shipment, 'delivered', json_encode($proof)), "\n";
    }

    private function renderInvoice(int $order, string $charge): void
    {
        Chance::work(650);
        echo "Wrote invoices/$order.pdf for $charge\n";
    }

    /**
     * @param array<string, string> $headers
     * @param array<string, mixed>  $body
     */
    private function deliverWebhook(string $url, array $headers, array $body): void
    {
        printf("POST %s (%d headers, %d bytes)\n", $url, count($headers), strlen(json_encode($body)));
        Services::post($url);
        echo "204 No Content\n";
    }

    /** @param array{sku: string, title: string, cents: int} $product */
    private function indexProduct(array $product): void
    {
        Chance::work(25);
        pogo_websocket_publish('shop', 'prices', 'changed', json_encode($product));
    }

    /** A job with children. It holds no process while they run, and fails if one of them has failed. */
    private function makeLookbook(int $photos): void
    {
        $children = [];
        foreach (range(1, $photos) as $n) {
            $children["$n.jpg"] = Queue::child('images', 'FetchPhoto', ['name' => "$n.jpg"], ['group' => 'Studio']);
        }

        $sizes = $this->job->all('photos', $children, timeout: 15 * 60);
        $this->job->result(['pages' => count($sizes), 'bytes' => array_sum($sizes)]);
    }

    private function fetchPhoto(string $name): void
    {
        Chance::work(400);
        if (Chance::percent(4)) {
            throw new RuntimeException("The studio has broken off the download of $name");
        }
        $this->job->result(mt_rand(200_000, 900_000));
    }

    /** @param list<int> $widths */
    private function resizeImage(string $path, array $widths): void
    {
        Lock::forThisAttempt("image:$path");
        foreach ($widths as $width) {
            echo "$path: $width px\n";
            Services::resize($path, $width);
        }
    }

    /** @param array{id: int, name: string, email: string} $customer */
    private function createAccount(array $customer, string $password): void
    {
        password_hash($password, PASSWORD_BCRYPT, ['cost' => 4]);
        Chance::work(90);
        Queue::mail(new Mail('Welcome', $customer, ['token' => bin2hex(random_bytes(16))]));
    }

    private function syncStock(string $warehouse, string $slot): void
    {
        Lock::forThisAttempt("warehouse:$warehouse");
        Chance::work(1200);
        echo "The stock of $warehouse is that of $slot\n";
        $product = Chance::product();
        Queue::push('search', 'IndexProduct', ['product' => $product], ['tags' => ["product:{$product['sku']}"]]);
    }

    /** Over a year it runs into the time limit of its queue. */
    private function buildSalesReport(int $days): void
    {
        Lock::forThisAttempt('report:sales');
        foreach (['orders', 'refunds', 'taxes', 'shipping'] as $done => $table) {
            $this->job->progress($done, message: "Summing the $table");
            $this->job->log("Summing the $table of $days days");
            Chance::work(600 + $days * 20);
        }
    }

    private function reconcileAccount(string $account): void
    {
        Lock::forThisAttempt("account:$account");
        echo "Asking the bank for the statement of $account\n";
        echo Services::statement();
    }

    private function exportOrders(string $format, string $until, ?string $handle = null): void
    {
        (new Export($this->job, $handle))->write("orders-$until.$format");
    }
}
