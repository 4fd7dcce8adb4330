"""The staff's search across cases, firms, properties, meters, orders and incidents."""
