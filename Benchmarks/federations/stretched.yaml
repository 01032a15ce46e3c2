kubernetes: { controlPlane: {"aws:us-east-1": 1, "aws:us-west-2": 1, "aws:eu-west-1": 1}, nodes: 300 }
services: [{ name: shop, replicas: 300, globalBalancer: dns }]
load: [{ from: ["aws:us-east-1", "aws:us-west-2", "aws:eu-west-1"], operation: call, arrivals: { poisson: 20/s } }]
steps: [{ at: 30s, do: updateDeployment, name: shop }]
