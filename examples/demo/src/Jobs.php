<?php

declare(strict_types=1);

namespace Shop;

/**
 * A method for each type of job. Its parameters are the members of the job's data.
 *
 * @phpstan-type Order array{id: int, customer: array{id: int, name: string, email: string}, cents: int}
 */
final class Jobs
{
    public static function handle(string $payload): void
    {
        $job = json_decode($payload, true, 512, JSON_THROW_ON_ERROR);
        if (isset($job['data']['command'])) {
            unserialize($job['data']['command'], ['allowed_classes' => [Mail::class]])->send();
            return;
        }
        (new self())->{lcfirst($job['type'])}(...$job['data']);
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
        foreach (['orders', 'refunds', 'taxes', 'shipping'] as $table) {
            echo "Summing the $table of $days days\n";
            Chance::work(600 + $days * 20);
        }
    }

    private function reconcileAccount(string $account): void
    {
        Lock::forThisAttempt("account:$account");
        echo "Asking the bank for the statement of $account\n";
        echo Services::statement();
    }

    private function exportOrders(string $format, string $until): void
    {
        Chance::work(1500);
        echo "Wrote exports/orders-$until.$format\n";
    }
}
